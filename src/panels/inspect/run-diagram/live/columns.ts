import { stopsAroundPosition } from '../../../../narration/index.ts';
import type { Session } from '../../../../session/store.ts';
import { stopAfter } from '../../../../session/story/story-state.ts';
import type { RunDiagram } from '../model.ts';

/**
 * Seeks to a column of the message diagram. If the column contains a stop (a moment at which Next pauses), seeks to
 * that stop, and otherwise to the column's first event.
 */
export const goToColumn = (
  session: Session,
  { columns, endEvent }: RunDiagram,
  index: number,
): void => {
  const [event = 0, nextEvent = endEvent] = columns.slice(index).map((each) => each.event);
  session.seekToEvent(event + 1);
  const run = session.playback.theRun();
  const stopMicros = (
    stopAfter(run, run.nowMicros - 1) ??
    stopsAroundPosition(run).find(({ atMicros }) => atMicros >= run.nowMicros)
  )?.atMicros;
  if (stopMicros === undefined || stopMicros > run.knownUntilMicros) return;
  if (run.events.countUntil(stopMicros) <= nextEvent) session.seekTo(stopMicros);
};

/**
 * Returns a diagram without its text boxes and its list of omissions. Both state conclusions, which could give away the
 * answer to an open question.
 */
export const withoutBoxesAndOmissions = (diagram: RunDiagram): RunDiagram => ({
  ...diagram,
  columns: diagram.columns.map((column) => ({
    ...column,
    marks: column.marks.filter((mark) => !('text' in mark)),
  })),
  omissions: ['results, while a question is open'],
});
