import { nameStep } from '../../kit/steps/describe-step.ts';
import type { NodeId } from '../../sim/data/identifiers.ts';
import { findLastChange } from '../history/last-change.ts';
import { session } from '../store.ts';
import { momentText } from '../text/format.ts';

/** Rewinds to just after the step that last changed a field of a server, and says which step that is. */
export const goToLastChange = (node: NodeId, field: string): void => {
  const { playback } = session;
  session.pause('user');
  playback.cancelSeek();
  let sentence = `No step of this run changed ${field} on ${node}.`;
  playback.search(
    findLastChange(playback.theRun(), node, field),
    (record) => {
      if (record === null) return null;
      const { atMicros, index } = record;
      sentence = `${node}’s ${field} gets its value at ${momentText(atMicros)}, when ${nameStep(record)}.`;
      return { atMicros, eventCount: index + 1 };
    },
    () => {
      const run = playback.theRun();
      const stoppedAt = { run, eventCount: run.eventCount, text: sentence };
      playback.publishChange({ announcement: sentence, stoppedAt });
    },
  );
};
