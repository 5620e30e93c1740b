import { byKey, endOf, type HistoryOperation, precedesInRealTime } from '../history.ts';
import { viewKeys } from '../key-view.ts';

/**
 * A read's staleness in versions (k) and time (t), as in probabilistically bounded staleness
 * (Bailis et al. 2012). Both are lower bounds, and are zero for a read that may be fresh.
 */
export interface ReadStaleness {
  readonly id: string;
  readonly key: string;
  /** The writes acknowledged before the read began that are certainly newer than its result. */
  readonly versions: number;
  /** The time from the first such acknowledgement to the read's invocation. */
  readonly micros: number;
}

/**
 * Returns the staleness of every successful read, in invocation order. A register read misses the
 * writes that began after its source write completed; a list or set read misses those whose value
 * it lacks. Keys whose reads do not identify a write (repeated values, counters, deletes) are
 * skipped.
 */
export const measureStaleness = (
  history: readonly HistoryOperation[],
): readonly ReadStaleness[] => {
  const measured: { staleness: ReadStaleness; atMicros: number }[] = [];
  const views = viewKeys(history);
  for (const [key, records] of byKey(history)) {
    const view = views.get(key);
    if (view === undefined || view.kind === 'opaque') continue;
    const writes = records
      .filter(({ id, outcome }) => outcome === 'ok' && view.writes.has(id))
      .sort((a, b) => endOf(a) - endOf(b));
    for (const read of records) {
      if (read.operation.kind !== 'get' || read.outcome !== 'ok') continue;
      const shown = view.shows(read)[0];
      const isFromNowhere = shown === undefined && showsSomething(read);
      if (isFromNowhere) continue;
      let versions = 0;
      let micros = 0;
      for (const write of writes) {
        if (endOf(write) >= read.invokedAtMicros) break;
        const isMissed =
          view.kind === 'growing'
            ? view.lacks(read, write)
            : shown === undefined || (write !== shown && precedesInRealTime(shown, write));
        if (!isMissed) continue;
        if (versions === 0) micros = read.invokedAtMicros - endOf(write);
        versions += 1;
      }
      measured.push({
        staleness: { id: read.id, key, versions, micros },
        atMicros: read.invokedAtMicros,
      });
    }
  }
  measured.sort((a, b) => a.atMicros - b.atMicros);
  return measured.map(({ staleness }) => staleness);
};

const showsSomething = ({ result }: HistoryOperation): boolean =>
  result?.kind === 'list'
    ? result.values.length > 0
    : result?.kind === 'value' && result.value !== null;
