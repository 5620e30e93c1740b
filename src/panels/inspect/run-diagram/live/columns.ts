import { stopsAroundPosition } from '../../../../narration/index.ts';
import type { Session } from '../../../../session/store.ts';
import { stopAfter } from '../../../../session/story/story-state.ts';
import type { RunDiagram } from '../model.ts';

/** Goes to a round's stop if it has one, and otherwise to its start. */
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

/** Returns a diagram without its boxes and omissions. They state conclusions, which could answer an open question. */
export const withoutBoxesAndOmissions = (diagram: RunDiagram): RunDiagram => ({
  ...diagram,
  columns: diagram.columns.map((column) => ({
    ...column,
    marks: column.marks.filter((mark) => !('text' in mark)),
  })),
  omissions: ['results, while a question is open'],
});
