import {
  type EmittedNote,
  formatDuration,
  type NodeId,
  type PhaseStep,
  seconds,
  type TypedPhases,
} from '../../../kit/internal.ts';
import { describeLocalView } from '../../families/epidemic/local-view.ts';
import type { Observer } from '../algorithm/node.ts';
import { type Detector, detectorNames } from '../paper.ts';
import { charts } from './charts.ts';
import { condition } from './endings.ts';
import type { Counters, Suspicion } from './notes.ts';

/** Every pair of nodes takes the same steps, so one example stands for all. */
const once = {
  gapMicros: 0,
  maxStops: 1,
  subject: ({ data }: EmittedNote<Observer, { peer: NodeId }>) => data.peer,
};

const suspicion = (detector: Detector, reason: string) => ({
  ...once,
  notes: ['suspected'],
  // Until it has been raised, the increasing timeout only repeats the fixed one.
  when: ({ data, server }: EmittedNote<Observer, Suspicion>) =>
    data.detector === detector &&
    (detector !== 'increasing' || data.timeoutMicros > server.self.parameters.suspectAfter),
  text: ({ data, node }: PhaseStep<Observer, Suspicion>) =>
    `${detectorNames[detector]}: ${node} suspects ${data.peer} after ${formatDuration(data.silenceMicros)} ${reason}.`,
});

/** How each detector comes to suspect a node, and to trust it again. */
export const phases: TypedPhases<Observer> = {
  charts,
  fate: describeLocalView,
  condition,
  commonStops: [],
  horizonMicros: seconds(4),
  play: { fixed: 'whole', retracted: 'whole' },
  stops: {
    phi: suspicion(
      'phi',
      'without a HEARTBEAT. Judging by the recent intervals, so long a silence is very unlikely',
    ),
    fixed: suspicion(
      'fixed',
      'without a HEARTBEAT. A shorter timeout would detect crashes sooner, but make more mistakes',
    ),
    increasing: suspicion(
      'increasing',
      'without a HEARTBEAT. It waited longer because it had been wrong before',
    ),
    gossip: suspicion(
      'gossip',
      'in which no GOSSIP, from any node, brought a higher heartbeat counter for it',
    ),
    retracted: {
      ...once,
      text({ before, data, node, server }: PhaseStep<Observer, Counters>) {
        const [old = 0, raised = 0] = [before, server].map(
          ({ table }) => table.find(({ id }) => id === data.peer)?.timeouts.increasing,
        );
        return `${node} receives a HEARTBEAT from ${data.peer} and retracts its suspicion. ${raised > old ? `It was a mistake, so the increasing timeout grows from ${formatDuration(old)} to ${formatDuration(raised)}.` : 'An unreliable failure detector may always change its mind.'}`;
      },
    },
    'retracted-by-gossip': {
      ...once,
      text: ({ data, node }: PhaseStep<Observer, Counters & { from: NodeId }>) =>
        `${data.from}’s GOSSIP brings ${node} a heartbeat counter for ${data.peer} that looks new, so its gossip-style detector trusts ${data.peer} again.`,
    },
  },
};
