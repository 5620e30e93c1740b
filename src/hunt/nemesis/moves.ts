import { behaviourNames } from '../../sim/protocol/parts/byzantine.ts';
import type { FaultKind } from '../bounds.ts';
import {
  betray,
  crash,
  cutOneWay,
  cutPair,
  degradeLinks,
  fireSeveralTimers,
  fireTimer,
  isolate,
  loseUnsynced,
  partition,
  pause,
  reboot,
  rebootSeveral,
  rebootWriters,
  skewClock,
  slowDisk,
  slowLinks,
} from './basic-faults.ts';
import type { RunContext } from './context.ts';
import {
  delay,
  drop,
  duplicate,
  inFlight,
  leakyPartition,
  ofOneType,
  omitSends,
} from './message-faults.ts';
import type { NemesisMove, Play } from './move.ts';
import { competingChanges, splitBrain, staleTakeover } from './takeovers.ts';

const mayAdminister = ({ clients, faults, protocol }: RunContext): boolean =>
  faults.includes('membership') && clients.length > 0 && (protocol.adminActions ?? []).length > 0;

const under = (kind: FaultKind, ...plays: readonly Play[]): readonly NemesisMove[] =>
  plays.map((play) => ({ isAllowed: ({ faults }) => faults.includes(kind), play }));

/** The moves that force a change of leader in several steps. */
export const TAKEOVERS: readonly NemesisMove[] = [
  ...under('cut', splitBrain(partition), staleTakeover),
  ...under('loss', splitBrain(leakyPartition)),
  { isAllowed: (run) => mayAdminister(run) && run.faults.includes('cut'), play: competingChanges },
];

/** Every move, in groups that a run enables or leaves out together. */
export const MOVE_GROUPS: readonly (readonly NemesisMove[])[] = [
  under('crash', crash, (context, node) => reboot(context, [node]), rebootSeveral, rebootWriters),
  under('pause', pause),
  under('cut', isolate, cutOneWay, cutPair),
  TAKEOVERS,
  under('loss', inFlight(drop), ofOneType(drop), omitSends, (context, node) =>
    degradeLinks(context, node, 'loss', context.draws.oneOf([0.3, 0.6])),
  ),
  under('delay', inFlight(delay), ofOneType(delay), slowLinks, slowDisk),
  under('duplication', inFlight(duplicate)),
  under('timer', fireTimer, fireSeveralTimers),
  under('clock', skewClock),
  under('disk', loseUnsynced),
  [{ isAllowed: mayAdminister, play: ({ workload }, node) => workload.administer(node) }],
  [{ isAllowed: ({ protocol }) => behaviourNames(protocol).length > 0, play: betray }],
  [{ isAllowed: () => true, play: ({ workload }, node) => workload.issue(() => node) }],
];
