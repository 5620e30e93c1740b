import { useMemo } from 'react';
import type { TableCorrections } from '../../../check/tables/table.ts';
import type { UserEnteredProblem } from '../typed-problem/problem-link.ts';
import { tableHeadingsKeyOf } from './table-grid.ts';
import { findTableInUserText, parseUserText } from './typed-reading.ts';

const NONE: TableCorrections = {};

/**
 * Parses a typed history or schedule. The user's corrections to its table apply only if the table still has the
 * headings for which they were made.
 */
export const useParsedUserText = (
  { table: chosen, text }: UserEnteredProblem,
  isForSchedules: boolean,
) => {
  const headings = useMemo(
    () => tableHeadingsKeyOf(findTableInUserText(text, isForSchedules).table),
    [text, isForSchedules],
  );
  const corrections = chosen?.headings === headings ? chosen : NONE;
  return useMemo(() => {
    const reading = parseUserText(text, isForSchedules, corrections);
    const line = reading.kind === 'problem' ? reading.cell?.line : undefined;
    return {
      ...findTableInUserText(text, isForSchedules, corrections, line),
      reading,
      corrections,
      headings,
    };
  }, [text, isForSchedules, corrections, headings]);
};
