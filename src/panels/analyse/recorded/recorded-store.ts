import type { Verdicts } from '../../../check/judge.ts';
import { createGlobalStore } from '../../../runtime/stores.ts';
import { startWebWorker } from '../../../workers/web-workers.ts';
import type { CheckedRecordedHistory } from './judge-recorded.ts';

/** The length of the longest history that can be edited on the page. */
export const MAX_TYPED_CHARACTERS = 10_000;

/** A history that was opened, with the name of its file: a checked recording, or a text to edit. */
export type OpenedHistory = { readonly name: string; readonly text: string } & (
  | Extract<CheckedRecordedHistory, { readonly kind: 'history' }>
  | { readonly kind: 'typed' }
);

/** The recorded history that is shown over the page, if any. */
export const useRecordedHistory = createGlobalStore<{ readonly opened: OpenedHistory | null }>(
  () => ({
    opened: null,
  }),
);

/** The worker handler for recorded histories. */
export type RecordedHistoryWorkerApi = {
  readonly judgeRecorded: (text: string) => Promise<CheckedRecordedHistory>;
  readonly judgeWeaker: (text: string) => Promise<Verdicts>;
};

/** Parses and checks a recorded history, in a worker that an abort stops. */
export const checkHistoryInWorker = async (
  text: string,
  signal: AbortSignal,
): Promise<CheckedRecordedHistory> => {
  const worker = startWebWorker<RecordedHistoryWorkerApi>();
  signal.addEventListener('abort', worker.stop);
  return worker.call('judgeRecorded', text).finally(worker.stop);
};

/** Judges a recording by the criteria other than linearizability, in a worker that an abort stops. */
export const checkWeakerCriteriaInWorker = async (
  text: string,
  signal: AbortSignal,
): Promise<Verdicts> => {
  const worker = startWebWorker<RecordedHistoryWorkerApi>();
  signal.addEventListener('abort', worker.stop);
  return worker.call('judgeWeaker', text).finally(worker.stop);
};
