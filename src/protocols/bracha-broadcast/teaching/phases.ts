import {
  type EmittedNote,
  formatCount,
  type PhaseStep,
  seconds,
  type TypedPhases,
} from '../../../kit/internal.ts';
import { formatByValue, loyalSteps } from '../../families/agreement/loyal-servers.ts';
import { type Broadcast, instanceOf, type Server } from '../algorithm/state.ts';
import { charts, subject } from './charts.ts';
import { condition, fate } from './endings.ts';
import type { Count } from './notes.ts';

/** Says what the correct servers among a step's servers do, and why. */
const describeStep =
  (one: string, several: string, reason: (step: PhaseStep<Server, Count>) => string) =>
  (step: PhaseStep<Server, Count>): string | null => {
    const action = formatByValue(loyalSteps(step.cluster, step.notes), one, several);
    return action === '' ? null : `${action}${reason(step)}.`;
  };

/** The three rounds of one broadcast. */
export const phases: TypedPhases<Server> = {
  charts,
  fate,
  condition,
  commonStops: [],
  horizonMicros: seconds(6),
  play: { ready: 'whole', amplified: 'whole' },
  stops: {
    initial: {
      notes: ['broadcast'],
      subject,
      text: ({ cluster, data, node }: PhaseStep<Server, Broadcast>) =>
        cluster.world.node(node).behaviour === null
          ? `${node} sends INITIAL “${data.value}”, and its own ECHO, to every server. They cannot deliver yet, because a sender might equivocate.`
          : `${node} should send INITIAL “${data.value}” to every server, but it is Byzantine and can send each a different value.`,
    },
    echo: {
      subject,
      when: ({ before, data, node }: EmittedNote<Server, Broadcast>) =>
        node !== data.sender && instanceOf(before, data).delivered === null,
      text: describeStep(
        'sends ECHO',
        'send ECHO',
        () =>
          '. A correct server echoes only one value per broadcast, so that all can compare what the sender said',
      ),
    },
    ready: {
      subject,
      text: describeStep(
        'sends READY',
        'send READY',
        ({ cluster, data, server }) =>
          ` after ${formatCount(data.threshold, 'matching ECHO')}${cluster.running.some(({ behaviour }) => behaviour !== null) ? ', counting any from a Byzantine server' : ''}. ${server.self.rules['bracha-broadcast/echo-quorum'] === false ? 'So few do not rule out another value' : 'With at most f Byzantine servers, no other value can get that many'}`,
      ),
    },
    amplified: {
      subject,
      text: describeStep(
        'sends READY',
        'send READY',
        ({ data }) =>
          ` without an ECHO quorum, after f + 1 = ${data.threshold} READYs. If at most f servers lie, one of those is from a correct server`,
      ),
    },
    delivered: {
      subject,
      isResult: true,
      // A server that delivers in the step in which it sends READY has its stop there.
      when: ({ before, data, node, server }: EmittedNote<Server, Broadcast>) =>
        instanceOf(before, data).readies[node] === instanceOf(server, data).readies[node],
      text: describeStep(
        'delivers',
        'deliver',
        ({ data }) =>
          `, now that ${formatCount(data.threshold, 'server vouches', 'servers vouch')} for it`,
      ),
    },
  },
};
