import {
  defineWhyNot,
  explainWait,
  formatCount,
  formatPreview,
  formatTruncatedList,
  lastItems,
  messageDescriber,
  type NodeState,
  narrator,
  nodeDescription,
} from '../../../kit/internal.ts';
import {
  type Buffered,
  formatId,
  heldBack,
  lacks,
  type Message,
  type MulticastId,
  nextId,
} from '../algorithm/member.ts';
import { bimodalNode } from '../algorithm/node.ts';
import { cite, rules } from '../paper.ts';

const SHOWN_OUTPUTS = 5;

const formatMessages = (messages: readonly Buffered[]): string =>
  formatTruncatedList(
    messages.map(({ id, value }) => `${value} (${formatId(id)})`),
    8,
  ) || 'none';
const formatIds = (ids: readonly MulticastId[]): string =>
  ids.length > 2 ? `${ids.length} IDs` : formatPreview(ids.map(formatId));

const describeNode = (state: NodeState) => {
  const member = bimodalNode.of(state);
  const { buffer, outputs, retransmitted, round } = member;
  return nodeDescription({
    role: buffer.length > 0 ? 'Gossiping' : 'Idle',
    ...(outputs.length > 0 && { tone: 'done' }),
    ...(buffer.length > 0 && { tone: 'active' }),
    belief: `buffers ${formatCount(buffer.length, 'message')}`,
    value: lastItems(outputs, SHOWN_OUTPUTS)
      .map(({ value }) => value ?? '(gap)')
      .join(' '),
    replica: undefined,
    fields: {
      round,
      buffer: formatMessages(buffer),
      'held back': formatMessages(heldBack(member)),
      retransmitted,
    },
  });
};

const whyNot = defineWhyNot(bimodalNode.read, (member, around) => {
  const offered = around.others
    .filter((id) => around.reach(id) !== 'down')
    .flatMap((holder) =>
      (bimodalNode.read(around.stateOf(holder))?.buffer ?? [])
        .filter(({ id }) => lacks(member, id))
        .map(({ value }) => ({ holder, value })),
    );
  return [
    ...heldBack(member).map(({ id, lastRound, value }) => ({
      ...explainWait(
        `Why has ${around.id} not delivered ${value}?`,
        `FIFO order requires the missing ${formatId(nextId(member, id.sender))} first`,
        around.rulesOff.includes('bimodal/give-up')
          ? ''
          : `it will report a gap within ${formatCount(lastRound + 1 - member.round, 'round')}`,
      ),
      statement: `for ${formatId(nextId(member, id.sender))}, to deliver ${value}`,
    })),
    ...[...new Set(offered.map(({ value }) => value))].map((value) =>
      explainWait(
        `Why has ${around.id} not received ${value}?`,
        'the multicast has not reached it',
        offered.some((each) => each.value === value && around.reach(each.holder) === 'open')
          ? 'it can solicit the message when a member that buffers it sends it a digest'
          : 'every member that buffers the message is unreachable',
      ),
    ),
  ];
});

/** How the page draws and explains bimodal multicast. */
export const presentation = {
  ringTimer: 'round',
  describeNode,
  describeMessage: messageDescriber<Message>({
    multicast: ({ value }) => ['data', `MULTICAST ${value}`],
    digest: ({ ids }) => ['heartbeat', `DIGEST ${formatIds(ids)}`],
    solicit: ({ ids }) => ['vote', `SOLICIT ${formatIds(ids)}`],
    retransmission: ({ value }) => ['data', `RETRANSMIT ${value}`],
  }),
  describePart: () => ({
    text: 'multicasts within this side',
    brief: 'local only',
    needsPartition: true,
    able: true,
  }),
  narrate: narrator(rules, cite, {
    joinsNotes: true,
    onRestart: () => ({ text: 'restarts as a new member with an empty buffer' }),
  }),
  whyNot,
  loadFigure: () => import('./figure.ts'),
};
