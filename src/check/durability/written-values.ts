import { TOMBSTONE } from '../../sim/clients/operation.ts';
import type { HistoryOperation } from '../history.ts';

/** Returns the values that some operations write. A deletion writes `TOMBSTONE`. */
export const writtenValues = (records: readonly HistoryOperation[]): ReadonlySet<string> =>
  new Set(
    records.flatMap(({ operation }) => {
      if (operation.kind === 'delete') return TOMBSTONE;
      return 'value' in operation ? (operation.value ?? []) : [];
    }),
  );
