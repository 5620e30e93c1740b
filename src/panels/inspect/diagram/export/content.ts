import { describeEvent } from '../../../../narration/text.ts';
import { jsonLines } from '../../../../scenario/files/run-lines.ts';
import { withRevision } from '../../../../scenario/revisions.ts';
import type { EventRecord } from '../../../../sim/run/record.ts';
import type { Run } from '../../../../sim/run/run.ts';
import { exportJepsenHistory } from './client-history.ts';
import { eventsSoFar } from './events-so-far.ts';
import { joinLinesIntoFile } from './saving-lines.ts';
import { shivizLog } from './shiviz.ts';

/** An export format, named by file extension. */
export type DataExportFormat = 'edn' | 'jsonl' | 'log';

/** Cancellation and progress reporting for an export. */
export interface ExportProgressAndCancel {
  readonly signal: AbortSignal;
  readonly onProgress: (lines: number) => void;
}

const teller =
  ({ protocol }: Run) =>
  (record: EventRecord) => {
    const { text } = describeEvent(protocol, record);
    return record.kind === 'intervention' || record.node === null ? text : `${record.node} ${text}`;
  };

/** Exports the run so far as data. Rejects on abort, with ExportError, or with a browser error. */
export const exportRunData = async (
  format: DataExportFormat,
  run: Run,

  saving: ExportProgressAndCancel,
): Promise<Blob> => {
  switch (format) {
    case 'edn':
      return new Blob([exportJepsenHistory(run)], { type: 'application/edn' });
    case 'jsonl': {
      const head = {
        scenario: withRevision(run.protocol, run.scenario),
        events: run.eventCount,
        fingerprint: run.fingerprint(),
      };
      const lines = jsonLines(head, eventsSoFar(run), teller(run));
      return joinLinesIntoFile(lines, { ...saving, type: 'application/jsonl' });
    }
    case 'log': {
      const lines = shivizLog(eventsSoFar(run), run.world.nodeIds, teller(run));
      return joinLinesIntoFile(lines, { ...saving, type: 'text/plain' });
    }
  }
};
