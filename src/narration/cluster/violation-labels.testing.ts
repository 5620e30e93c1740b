import { isSameValue } from '../../kit/internal.ts';
import { serversOf } from '../../protocols/testing/scenario-runs.ts';
import type { Holdings, Place } from '../../sim/protocol/copies.ts';
import type { EvidencePlace } from '../../sim/protocol/monitor.ts';
import type { MonitorFinding } from '../../sim/run/monitoring.ts';
import type { Run } from '../../sim/run/run.ts';
import { storedCopiesAt } from './copies.ts';

/** Two to six words, without names of nodes, numbers or a full stop. */
const PLAIN_LABEL = /^[A-Z][a-z’,-]*( [A-Za-z’,-]+){1,5}$/;

const contains = ({ copies, logs = [], places }: Holdings, place: Place): boolean =>
  [...copies.map((copy) => copy.place), ...places].some((each) => isSameValue(each, place)) ||
  (place.kind === 'index' &&
    logs.some((log) => log.name === place.log && place.index <= log.length));

/** Whether a server has a slot for this kind of place even while it is empty. */
const reserves = ({ logs = [], ownsEverySlot, ownsKey }: Holdings, place: Place): boolean => {
  if (place.kind === 'key') return ownsKey?.(place.key) === true;
  return place.kind === 'index'
    ? logs.some(({ name }) => name === place.log)
    : ownsEverySlot === true;
};

/** An empty place is evidence only of data that some server has held. */
const isReal = (run: Run, atEvent: number, { node, place }: EvidencePlace): boolean => {
  run.seekToEvent(atEvent + 1);
  if (place === undefined) return run.world.nodeIds.includes(node);
  if (!serversOf(run).includes(node)) return false;
  const holdings = storedCopiesAt(run, node);
  if (contains(holdings, place)) return true;
  if (!reserves(holdings, place)) return false;
  for (let count = atEvent + 1; count > 0; count--) {
    run.seekToEvent(count);
    if (serversOf(run).some((id) => contains(storedCopiesAt(run, id), place))) return true;
  }
  return false;
};

const problemsOf = (
  run: Run,
  { atEvent, violation: { at, label } }: MonitorFinding,
): readonly string[] => [
  ...(PLAIN_LABEL.test(label ?? '') ? [] : [`has the label ${JSON.stringify(label)}`]),
  ...(at
    ?.filter((evidence) => !isReal(run, atEvent, evidence))
    .map((evidence) => `points at ${JSON.stringify(evidence)}`) ?? ['names no evidence']),
];

/** Lists the safety violations of a run that lack a plain label, or point at a place that the stage lacks. It seeks in the run. */
export const listViolationLabelProblems = (run: Run): readonly string[] =>
  run.broken
    .filter(({ monitor }) => !monitor.isAboutTime || monitor.isTimedSafety)
    .flatMap((finding) =>
      problemsOf(run, finding).map(
        (problem) => `${finding.monitor.id} ${problem}: ${finding.violation.sentence}`,
      ),
    );
