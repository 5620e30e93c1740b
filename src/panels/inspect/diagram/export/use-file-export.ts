import { useRef, useState } from 'react';
import { pageSession } from '../../../../session/store.ts';
import type { Run } from '../../../../sim/run/run.ts';
import { fileNameOf, saveFile } from '../../../../ui/save-file.ts';
import { useAsyncAction } from '../../../common/use-async.ts';
import { type DataExportFormat, exportRunData } from './content.ts';

/** The state of an export. */
export type ExportState =
  | {
      readonly kind: 'idle';
      /**
       * The format that was last cancelled, so that its button can regain the focus; otherwise
       * null.
       */
      readonly cancelled: DataExportFormat | null;
    }
  | {
      readonly kind: 'making';
      readonly name: string;
      /** The number of events exported so far, and the total. */
      readonly events: number;
      readonly allEvents: number;
    }
  | { readonly kind: 'failed'; readonly sentence: string };

/** Exports files. Unmounting cancels an export in progress. */
export const useFileExport = (run: Run, onSaved: () => void) => {
  const [state, setState] = useState<ExportState>({ kind: 'idle', cancelled: null });
  const action = useAsyncAction();
  const chosen = useRef<DataExportFormat>(null);

  const save = (format: DataExportFormat): void => {
    chosen.current = format;
    setState({ kind: 'idle', cancelled: null });
    const name = `${fileNameOf(run.scenario.title ?? run.protocol.title)}.${format}`;
    const allEvents = run.eventCount;
    action.run(
      (signal) =>
        exportRunData(format, run, {
          signal,
          onProgress: (lines) =>
            signal.aborted ||
            setState({ kind: 'making', name, events: Math.min(lines, allEvents), allEvents }),
        }),
      (content) => {
        saveFile(name, content);
        pageSession.announce(`Saved ${name}.`);
        onSaved();
      },
    );
  };

  const cancel = (): void => {
    action.cancel();
    setState({ kind: 'idle', cancelled: chosen.current });
    pageSession.announce('Not saved.');
  };
  const { error: sentence } = action;
  return {
    state: sentence === undefined ? state : ({ kind: 'failed', sentence } as const),
    save,
    cancel,
  };
};
