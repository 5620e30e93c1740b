import type { TypedTableCell } from '../tables/cell.ts';
import type { Period } from '../tables/times.ts';
import type { HistoryTextLine } from './lines.ts';
import type { TypedOperation } from './operations.ts';

/** What real time was read from. */
export type RealTimeSource = 'columns' | 'bars' | 'lines' | 'cells' | 'rows' | 'times' | 'events';

/** An operation and its interval, in the layout's own unit: columns, cells or stated times. */
export interface OperationInterval {
  readonly client: string;
  readonly line: number;
  readonly operation: TypedOperation;
  readonly start: number;
  /** Infinite if the operation never returns. */
  readonly end: number;
  /** Whether its process stopped waiting and went on, so that it may take effect at any later time. */
  readonly isAbandoned?: boolean;
  /** Its stated times, of which `start` and `end` are the ranks. */
  readonly period?: Period | undefined;
  /** In a table, the cell with its value. */
  readonly cell?: TypedTableCell;
}

/** The reading of a drawing or table. */
export interface ParsedHistoryLayout {
  readonly timing: RealTimeSource;
  readonly intervals: readonly OperationInterval[];
  /** The lines that are not part of it, such as a title. */
  readonly prose: readonly HistoryTextLine[];
  /** Decisions that its author might not expect. */
  readonly notes: readonly string[];
  /** A clause for each column or operation that is left out. */
  readonly ignored?: readonly string[];
}
