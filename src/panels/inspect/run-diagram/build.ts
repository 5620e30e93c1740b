import { formatCount, formatTime } from '../../../kit/presentation/words.ts';
import { membersOf } from '../../../narration/cluster.ts';
import { harmAt } from '../../../narration/violations.ts';
import type { Run } from '../../../sim/run/run.ts';
import type { InterventionKind } from '../../../sim/scenario/intervention.ts';
import { findCutOff } from './faults.ts';
import { headingOf } from './headings.ts';
import { listLifelines } from './lifelines.ts';
import type { RunColumn, RunDiagram } from './model.ts';
import { listNotes } from './notes.ts';
import { type ColumnContents, Placement } from './placement.ts';
import { selectMessages } from './select.ts';
import { traceRun } from './trace.ts';

const LINK_CHANGES: readonly InterventionKind[] = ['partition', 'heal', 'cut', 'mend'];

const finishColumn = (run: Run, contents: ColumnContents): RunColumn => {
  const { faults, kind, marks } = contents;
  const change = faults.findLast(({ entry }) => LINK_CHANGES.includes(entry.intervention.kind));
  const cutOff = change && findCutOff(run.fork(change.index + 1));
  return { kind, marks, cutOff, heading: headingOf(contents, run.protocol.epochWord, cutOff) };
};

/** Returns the diagram of a run from its first action to its current moment. */
export const buildRunDiagram = (run: Run): RunDiagram => {
  const trace = traceRun(run);
  const harm = harmAt(run);
  const notes = listNotes(trace, harm);
  const selection = selectMessages(trace, notes);
  const placement = new Placement(trace, notes, selection);
  const [{ firstEvent }, { endEvent }] = [trace, placement];
  const columns = placement.columns.map((each) => finishColumn(run, each));
  const start = run.fork(firstEvent);
  const lifelines = listLifelines(run, start, columns);

  const routine = trace.steps
    .filter(({ event }) => event.index >= firstEvent && event.index < endEvent)
    .flatMap(({ sends }) => sends)
    .filter((each) => !selection.drawn.has(each) && !selection.folded.has(each));
  const idle = membersOf(start).servers.filter((id) => lifelines.every(({ node }) => node !== id));
  const next = endEvent < run.eventCount && run.records.at(endEvent);
  const showsHarm = columns.some(({ marks }) => marks.some(({ kind }) => kind === 'harm'));
  return {
    lifelines,
    cutOff: findCutOff(start),
    columns,
    firstEvent,
    endEvent,
    folds: placement.columns
      .flatMap(({ retries }) => retries)
      .map(({ into, isLater, message }) => ({ message: message.id, into: into.id, isLater })),
    omissions: [
      routine.length > 0 && formatCount(routine.length, 'routine message'),
      idle.length > 0 && formatCount(idle.length, 'other server'),
      next && `everything from ${formatTime(next.atMicros)} to ${formatTime(run.nowMicros)}`,
      harm && !showsHarm && `“${harm.label}” at ${formatTime(harm.atMicros)}`,
    ].flatMap((text) => text || []),
  };
};
