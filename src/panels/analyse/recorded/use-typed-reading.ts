import { useMemo } from 'react';
import type { TableCorrections } from '../../../check/tables/table.ts';
import type { TypedProblem } from '../typed-problem/problem-link.ts';
import { headingsOf } from './table-grid.ts';
import { findTypedTable, readTyped } from './typed-reading.ts';

const NONE: TableCorrections = {};

/**
 * Parses a typed history or schedule. The user's corrections to its table apply only if the table still has the
 * headings for which they were made.
 */
export const useTypedReading = ({ table: chosen, text }: TypedProblem, isForSchedules: boolean) => {
  const headings = useMemo(
    () => headingsOf(findTypedTable(text, isForSchedules).table),
    [text, isForSchedules],
  );
  const corrections = chosen?.headings === headings ? chosen : NONE;
  return useMemo(() => {
    const reading = readTyped(text, isForSchedules, corrections);
    const line = reading.kind === 'problem' ? reading.cell?.line : undefined;
    return {
      ...findTypedTable(text, isForSchedules, corrections, line),
      reading,
      corrections,
      headings,
    };
  }, [text, isForSchedules, corrections, headings]);
};
