import {
  defineWhyNot,
  describeObstacles,
  explainWait,
  formatCount,
  formatList,
  formatPreview,
  formatServers,
  inNodeOrder,
  type MessageStyle,
  messageDescriber,
  type NodeState,
  narrator,
  nodeDescription,
  type Protocol,
  type WireMessage,
} from '../../../kit/internal.ts';
import {
  entryOf,
  formatUpdate,
  type Message,
  type Status,
  UPDATE_NAMES,
  type Update,
} from '../algorithm/member.ts';
import { swimNode } from '../algorithm/node.ts';
import { cite, rules } from '../paper.ts';
import { withStatus } from './replicas.ts';
import { route } from './route.ts';

/** A side always keeps probing, so its heading says what it has concluded about the servers that it cannot reach. */
const describePart: Protocol['describePart'] = (size, total, live = []) => {
  const members = size < total ? live.map(swimNode.of) : [];
  const own = new Set(members.map(({ self }) => self.id));
  const listed = (status: Status) =>
    inNodeOrder([...new Set(members.flatMap((member) => withStatus(member, status)))]).filter(
      (id) => !own.has(id),
    );
  const failed = listed('failed');
  if (failed.length > 0)
    return {
      able: true,
      text: `has declared ${formatServers(failed)} failed`,
      brief: `drops ${failed.length}`,
    };
  const suspects = listed('suspect');
  const text = suspects.length > 0 ? `suspects ${formatServers(suspects)}` : 'keeps probing';
  return { able: true, text, brief: 'probing' };
};

const describeNode = (state: NodeState) => {
  const member = swimNode.of(state);
  const { awaited, buffer, own, period, role, self } = member;
  const fields = { generation: own.generation, incarnation: own.incarnation };
  if (role === 'expelled')
    return nodeDescription({
      role: 'Expelled',
      belief: 'has left the group',
      replica: undefined,
      fields,
    });
  const [suspects, failed] = [withStatus(member, 'suspect'), withStatus(member, 'failed')];
  return nodeDescription({
    role: 'Member',
    belief: `lists ${formatCount(self.peers.length + 1 - failed.length, 'member')} and suspects ${formatList(suspects) || 'nobody'}`,
    items: [],
    suspects,
    declaredFailed: failed,
    value: formatPreview([...suspects.map((id) => `${id}?`), ...failed.map((id) => `${id}×`)]),
    replica: undefined,
    fields: {
      ...fields,
      period,
      probing: awaited?.member ?? 'nobody',
      suspects: formatList(suspects) || 'nobody',
      failed: formatList(failed) || 'nobody',
      'update buffer':
        buffer.map(({ sends, update }) => `${formatUpdate(update)} sent ${sends}×`).join(', ') ||
        'empty',
    },
  });
};

const createLabeller = (nameUpdate: (update: Update) => string) => {
  const withUpdate = (
    family: MessageStyle[0],
    name: string,
    { updates: [first] }: Message,
  ): MessageStyle =>
    first === undefined ? [family, name] : ['data', `${name} + ${nameUpdate(first)}`];
  return messageDescriber<Message>({
    ping: (message) => withUpdate('heartbeat', 'PING', message),
    pingReq: ({ probe }) => ['vote', `PING-REQ ${probe.target}`],
    ack: (message) =>
      withUpdate(
        'acknowledgement',
        message.sender.member === message.probe.target ? 'ACK' : `ACK ${message.probe.target}`,
        message,
      ),
  });
};

const labelBriefly = createLabeller(({ member, status }) => `${UPDATE_NAMES[status]} ${member}`);
const labelWithIncarnation = createLabeller(formatUpdate);

const describeMessage = (message: WireMessage) => {
  const description = { ...labelBriefly(message), longLabel: labelWithIncarnation(message).label };
  return description.family === 'acknowledgement'
    ? { ...description, isRoutine: true }
    : description;
};

const whyNot = defineWhyNot(swimNode.read, (member, around) => {
  if (member.role === 'expelled')
    return [
      explainWait(
        `Why does ${around.id} not probe anyone?`,
        'it was declared failed, which is final',
        'crash and restart it to join as a new process',
      ),
    ];
  return around.others.flatMap((id) => {
    const { status } = entryOf(member, id);
    const periodsLeft = (member.expiries.get(id) ?? 0) - member.period;
    if (status === 'suspect')
      return [
        {
          ...explainWait(
            `Why has ${around.id} not declared ${id} failed?`,
            `${id} has up to ${formatCount(periodsLeft, 'more period')} to refute the suspicion`,
            describeObstacles([id], around),
          ),
          statement: `for ${id} to refute the suspicion`,
          peers: [id],
        },
      ];
    if (status === 'alive' && around.reach(id) === 'down')
      return [
        explainWait(
          `Why does ${around.id} not suspect ${id}?`,
          `it has neither finished a probe of ${id} nor received a suspicion since the crash`,
        ),
      ];
    if (status === 'failed' && around.reach(id) === 'open')
      return [
        explainWait(
          `Why does ${around.id} not list ${id}?`,
          `${id} was declared failed`,
          `only an Alive message with a higher ${member.self.parameters.rejoin ? 'incarnation' : 'generation, after a restart,'} overrides that`,
        ),
      ];
    return [];
  });
});

/** How the page draws and explains SWIM. */
export const presentation = {
  ringTimer: 'period',
  describeNode,
  describeMessage,
  describePart,
  narrate: narrator(rules, cite, {
    joinsNotes: true,
    onRestart: ({ incarnation }) => ({
      text: `restarts and joins as a new process, generation ${incarnation}`,
    }),
  }),
  whyNot,
  route,
  loadFigure: () => import('./figure.ts'),
};
