import { useRef, useState } from 'react';
import { pageSession } from '../../../../session/store.ts';
import type { Run } from '../../../../sim/run/run.ts';
import { fileNameOf, saveFile } from '../../../../ui/save-file.ts';
import { useAction } from '../../../common/use-async.ts';
import { exportContent, type Format } from './content.ts';

/** The state of an export. */
export type SavingState =
  | {
      readonly kind: 'idle';
      /**
       * The format that was last cancelled, so that its button can regain the focus; otherwise
       * null.
       */
      readonly cancelled: Format | null;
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
export const useSaving = (run: Run, onSaved: () => void) => {
  const [state, setState] = useState<SavingState>({ kind: 'idle', cancelled: null });
  const action = useAction();
  const chosen = useRef<Format>(null);

  const save = (format: Format): void => {
    chosen.current = format;
    setState({ kind: 'idle', cancelled: null });
    const name = `${fileNameOf(run.scenario.title ?? run.protocol.title)}.${format}`;
    const allEvents = run.eventCount;
    action.run(
      (signal) =>
        exportContent(format, run, {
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
