import { runOptions } from '../../../scenario/run-options.ts';
import { withAwaitedActionsUntil } from '../../../scenario/stories/pending-stops.ts';
import { stopsOf } from '../../../scenario/stories/story-stops.ts';
import { openPausedSession } from '../../../session/lecture/open-still.ts';
import type { Run } from '../../../sim/run/run.ts';
import {
  drawRunDiagramForExport,
  type RunDiagramDrawing,
} from '../../inspect/run-diagram/drawing.ts';

/**
 * Draws the message diagram that the Share dialog saves. A story that is shared from its start is drawn up to its last
 * stop, even if the user has not got that far.
 */
export const loadDiagramForExport = async (
  run: Run,
  isFromStart: boolean,
  signal: AbortSignal,
): Promise<RunDiagramDrawing | null> => {
  const { protocol, scenario: story } = run;
  const atMicros = stopsOf(story.captions).at(-1)?.atMicros ?? 0;
  if (!isFromStart || atMicros <= run.nowMicros) return drawRunDiagramForExport(run);
  const scenario = withAwaitedActionsUntil(protocol, story, atMicros, runOptions);
  const still = await openPausedSession(
    protocol,
    { atMicros, eventCount: null, scenario },
    {},
    signal,
  );
  return drawRunDiagramForExport(still.playback.theRun());
};
