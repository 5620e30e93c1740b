import {
  type EmittedNote,
  formatServers,
  inNodeOrder,
  type PhaseStep,
  type TypedPhases,
} from '../../../kit/internal.ts';
import { ifSound, ofCorrect } from '../../families/agreement/narration.ts';
import { quorumOf, roundOf } from '../algorithm/rounds.ts';
import { ABSTAIN, type Server } from '../algorithm/state.ts';
import { charts } from './charts.ts';
import { condition, fate } from './endings.ts';

type Step<Data = unknown> = PhaseStep<Server, { readonly value: string } & Data>;

const subject = ({ before }: EmittedNote<Server>): number => roundOf(before);

/** Later rounds only repeat the first two, until one of them decides. */
const earlyRounds = { subject, maxStops: 2 };

/** Groups the servers by their bits: `n1 and n2 get 0; n3 gets 1`. */
const formatBits = ({ notes }: Pick<Step, 'notes'>, one: string, several: string): string =>
  [...new Set(notes.map(({ data }) => data.value))]
    .sort()
    .map((value) => {
      const nodes = inNodeOrder([
        ...new Set(notes.filter(({ data }) => data.value === value).map(({ node }) => node)),
      ]);
      return `${formatServers(nodes, one, several)} ${value === ABSTAIN ? '“?”' : value}`;
    })
    .join('; ');

/** The steps of a round. */
export const phases: TypedPhases<Server> = {
  decisions: ['begin', 'decided', 'tossed'],
  charts,
  fate,
  condition,
  commonStops: [],
  play: { propose: 'whole', tossed: 'brief', decided: 'whole' },
  stops: {
    'late-proposal': {
      // A client's retry of the proposal that started the round is no news.
      text: ({
        cluster,
        data,
        node,
        operation,
      }: PhaseStep<unknown, { input: string; value: string }>) =>
        cluster.notes('begin').some((note) => note.operation === operation)
          ? null
          : `${node} has already started with the input ${data.input}, so the proposal of ${data.value} has no effect.`,
    },
    begin: {
      subject: ({ server }) => server.waiting.size,
      text: ofCorrect(
        (step: Step) =>
          `${formatBits(step, 'starts with', 'start with')}. ${step.server.waiting.size > 0 ? 'It broadcasts that bit, which prompts the others to start with their own' : `A server broadcasts its bit, and waits for only ${quorumOf(step.server)} bits, because the rest may never come`}.`,
      ),
    },
    report: {
      ...earlyRounds,
      text: ofCorrect(
        (step: Step) =>
          `Round ${subject(step)}: ${formatBits(step, 'reports', 'report')}, the most common bit among the estimates received.`,
      ),
    },
    propose: {
      notes: ['propose', 'abstain'],
      ...earlyRounds,
      text: ofCorrect(
        (step: Step) =>
          `Round ${subject(step)}: ${formatBits(step, 'proposes', 'propose')}.${ifSound(step.server, 'A server proposes a bit if it hears that bit from a majority of all servers, and otherwise “?”.')}`,
      ),
    },
    adopted: {
      ...earlyRounds,
      text: ofCorrect(
        (step: Step) =>
          `${formatBits(step, 'adopts', 'adopt')} for round ${subject(step) + 1}. A server adopts a bit that it saw proposed too few times to decide, because another may have seen enough.`,
      ),
    },
    tossed: {
      ...earlyRounds,
      text: ofCorrect(
        (step: Step<{ coin: string }>) =>
          `A server that adopts no bit in round ${subject(step)} tosses a ${step.data.coin} coin: ${formatBits(step, 'gets', 'get')}. The rounds repeat until the bits happen to agree.`,
      ),
    },
    'fall-back': {
      ...earlyRounds,
      text: ofCorrect(
        (step: Step) =>
          `Without a coin, ${formatServers(step.nodes, 'falls', 'fall')} back on 0 after round ${subject(step)}. An adversary can predict that choice.`,
      ),
    },
    decided: {
      subject,
      text: ofCorrect(
        (step: Step) =>
          `${formatBits(step, 'decides', 'decide')} in round ${roundOf(step.server)}.${ifSound(step.server, 'So many proposals carry that bit that every other server must decide or adopt it.')}`,
      ),
    },
  },
};
