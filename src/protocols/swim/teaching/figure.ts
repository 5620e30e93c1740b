import {
  type EventRecord,
  type Figure,
  type FigureBox,
  type FigureInput,
  type Figures,
  type NodeId,
  nodeHeading,
  recentEvents,
  sequenceDiagram,
} from '../../../kit/internal.ts';
import { Timeline } from '../../families/epidemic/timeline.ts';
import { entryOf, type Member, type Message, STATUSES, type Update } from '../algorithm/member.ts';
import { swimNode } from '../algorithm/node.ts';
import { listChanges } from '../properties/measures.ts';

const MAX_MATRIX_SIZE = 12;
const COLOURS = { alive: 'neutral', suspect: 'caution', failed: 'bad' } as const;
const STYLES = { alive: 'plain', suspect: 'filled', failed: 'tinted' } as const;

/** Follows what the others believe about the member that most recently failed a probe. */
class Opinions {
  subject: NodeId | null = null;
  timeline = new Timeline();
  readonly #members = new Map<NodeId | null, Member>();

  observe(record: EventRecord): void {
    const state = swimNode.read(record.after);
    if (state !== null) this.#members.set(record.node, state);
    const isCrash = record.kind === 'intervention' && record.entry.intervention.kind === 'kill';
    if (isCrash) this.#members.delete(record.node);
    const changes = listChanges(record);
    for (const { before } of changes)
      if (record.kind === 'timer' && before.status === 'alive' && before.member !== this.subject) {
        this.subject = before.member;
        this.timeline = new Timeline();
      }
    if (changes.length === 0 && !isCrash && record.kind !== 'start') return;
    const statuses = [...this.#members.values()]
      .filter(({ self }) => self.id !== this.subject)
      .map((member) => (this.subject === null ? 'alive' : entryOf(member, this.subject).status));
    this.timeline.add(
      record.atMicros,
      STATUSES.map((status) => statuses.filter((each) => each === status).length),
    );
  }
}
const createOpinions = (): Opinions => new Opinions();

const entryCell = ({ incarnation, status }: Update): FigureBox => ({
  text: status,
  shortText: status.charAt(0),
  details: [`inc ${incarnation}`],
  ...(status === 'alive' && incarnation > 0
    ? { colour: 'good' }
    : { colour: COLOURS[status], style: STYLES[status] }),
});

const matrix = (input: FigureInput): Figure => ({
  id: 'lists',
  title: 'Lists',
  subtitle: 'one list per row',
  diagrams: [
    {
      kind: 'grid',
      columns: input.nodes.map(({ id }) => ({ label: id, node: id })),
      rows: input.nodes.map(({ id, state, status }) => ({
        ...nodeHeading(input, id),
        cells:
          status === 'down'
            ? []
            : input.nodes.map((other) => entryCell(entryOf(swimNode.of(state), other.id))),
      })),
    },
  ],
});

const dissemination = ({ nodes, nowMicros, observe }: FigureInput): Figure => {
  const { subject, timeline } = observe(createOpinions) ?? createOpinions();
  const unitMicros = swimNode.read(nodes[0]?.state ?? null)?.self.parameters.period ?? 1;
  return {
    id: 'dissemination',
    title: 'Dissemination',
    subtitle: subject === null ? 'no suspicion yet' : `status of ${subject} in the other lists`,
    diagrams: [
      timeline.draw(
        {
          label: subject === null ? 'periods' : 'periods since the first suspicion',
          nowMicros,
          unitMicros,
        },
        { label: 'members', maximum: nodes.length },
        STATUSES.map((label) => ({ label, colour: COLOURS[label], isShaded: label === 'suspect' })),
      ),
    ],
  };
};

/** Follows the latest probe that needed help, or else shows every ping. */
const probes = (input: FigureInput): Figure => {
  const sent = recentEvents(input).flatMap((record) => record.sent);
  const request = sent.findLast(({ message }) => message.type === 'pingReq');
  const followed = (request?.message as Message | undefined)?.probe; // narrowed by `type`
  const phaseOf =
    (name: string, relayedName: string) =>
    ({ probe, sender }: Message) => {
      if (
        followed !== undefined &&
        (probe.origin !== followed.origin || probe.period !== followed.period)
      )
        return null;
      return [probe.origin, probe.target].includes(sender.member) ? name : relayedName;
    };
  const members = input.nodes.map(({ state }) => swimNode.of(state));
  const isRecent =
    request !== undefined &&
    input.nowMicros - request.sentAtMicros < (members[0]?.self.parameters.period ?? 0);
  return {
    id: 'probes',
    title: 'Probes',
    subtitle:
      followed === undefined
        ? 'direct probes'
        : `${followed.origin}’s indirect probe of ${followed.target}`,
    // The lists have nothing to show until a member is suspected.
    isPreferred:
      isRecent &&
      members.every(({ entries }) =>
        [...entries.values()].every(
          ({ status, incarnation }) => status === 'alive' && incarnation === 0,
        ),
      ),
    diagrams: [
      sequenceDiagram<Message>(input, {
        phases: {
          request: null,
          reply: null,
          ping: phaseOf('ping', 'indirect ping'),
          pingReq: phaseOf('ping-req', 'ping-req'),
          ack: phaseOf('ack', 'relayed ack'),
        },
      }),
    ],
  };
};

/** The membership lists and probes of a small group, and the spread of the latest suspicion. */
export const figures: Figures = (input) =>
  input.nodes.length > MAX_MATRIX_SIZE
    ? [dissemination(input)]
    : [matrix(input), probes(input), dissemination(input)];
