/* Turns the reports of a step into the visits that are worth showing. */
import { isSameValue } from '../../../sim/data/same-value.ts';
import { stateValueOf } from '../../../sim/machine/statechart.ts';
import type { EventRecord, NodeState } from '../../../sim/run/record.ts';
import { activePaths } from '../state-values.ts';
import { createVisit, type Path, pathOfState, startsWith, type Visit } from '../visits.ts';
import { formatVariable, type TraceReport } from './reports.ts';

/** Returns the key of a state under which a path goes on, such as `on` or `always`. A state may have either name too. */
const sectionOf = (path: Path): Path[number] | undefined =>
  path[0] === 'states' ? sectionOf(path.slice(2)) : path[0];

/** Lists a server's innermost states as having ignored an event. A machine without states has only its root. */
export const listIgnoring = (state: NodeState): readonly Visit[] => {
  const paths = activePaths(stateValueOf(state));
  return (paths.length > 0 ? paths : [[]]).map((names) =>
    createVisit('ignored', pathOfState(names), { name: names.join('.') || null }),
  );
};

/** Keeps what a guard read only where the step's first and last values do not already say it. */
const withChangedReads = (visit: Visit, { after, before }: EventRecord): Visit => ({
  ...visit,
  read: Object.fromEntries(
    Object.entries(visit.read).filter(([name, text]) =>
      [before ?? after, after].some(
        (state) => formatVariable(Object(state?.context)[name]) !== text,
      ),
    ),
  ),
});

/** Lists a step's visits in order. A part that was visited several times keeps the details of the last time. */
export const listVisits = (
  reports: readonly TraceReport[],
  record: EventRecord,
): readonly Visit[] => {
  const { after, before } = record;
  const visits = new Map<string, Visit>();
  const keyOf = ({ definition, kind, path }: Visit): string =>
    JSON.stringify([kind, path, kind !== 'false' && definition]);
  for (const [index, report] of reports.entries()) {
    // An event that is unhandled after a transition was raised by that transition.
    const isIgnored =
      report.isUnhandled && reports.slice(0, index).every(({ visit }) => visit?.kind !== 'taken');
    const found = isIgnored && before ? listIgnoring(before) : [report.visit ?? []].flat();
    for (const each of found) visits.set(keyOf(each), each);
  }
  const taken = [...visits.values()].filter(({ kind }) => kind === 'taken');
  const isUnchanged = isSameValue(before?.context, after?.context);
  const isNoise = ({ kind, path }: Visit): boolean => {
    const isTaken = taken.some((each) => startsWith(path, each.path));
    // A transition whose guard held may still lose to a conflicting transition.
    if (kind === 'true') return !isTaken;
    // An `always` is tried again after it was taken, and after every event. Its false guard would bury the real reason.
    return kind === 'false' && (isTaken || (isUnchanged && sectionOf(path) === 'always'));
  };
  return [...visits.values()]
    .filter((each) => !isNoise(each))
    .map((each) => withChangedReads(each, record));
};
