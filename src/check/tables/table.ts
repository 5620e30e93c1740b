import type { HistoryTextLine } from '../notation/lines.ts';
import { BadInput } from '../recorded/located.ts';
import type { TypedTableCell } from './cell.ts';
import type { HeadingRole } from './headings.ts';
import type { Separator, TypedTableRow } from './split-cells.ts';

/** A heading and the cells below it. */
export interface TypedTableColumn {
  readonly heading: TypedTableCell;
  readonly cells: readonly TypedTableCell[];
  /** Null if it is unknown, which prevents a verdict. */
  readonly role: HeadingRole | null;
}

/** A table of a history or schedule, turned so that time runs down. */
export interface TypedTable {
  readonly columns: readonly TypedTableColumn[];
  readonly separator: Separator;
  /** Whether its columns were typed as rows. */
  readonly isTransposed: boolean;
  /** Whether it could equally be read the other way round. */
  readonly isAmbiguous: boolean;
  /** The lines that are not part of it, such as a title. */
  readonly prose: readonly HistoryTextLine[];
}

/** The user's corrections to the reading of a table. */
export interface TableCorrections {
  /** Swaps the rows and columns of the reading. */
  readonly transpose?: boolean;
  /** Each column is given by its number from 1, or by its heading. A later entry wins. */
  readonly roles?: readonly (readonly [column: string, role: HeadingRole])[];
}

/** The differences between tables of histories and of schedules. */
export interface TableDialect {
  /** Returns whether a cell starts with an operation, even a mistyped one. */
  readonly isOperation: (text: string) => boolean;
  /** Returns whether a text can only be the name of a process or transaction. */
  readonly isOwner: (text: string) => boolean;
  /** Returns whether rows of operations are a drawing or list that happens to contain the separator. */
  readonly isOtherLayout: (
    rows: readonly TypedTableRow[],
    separator: Separator,
    hasHeading: boolean,
  ) => boolean;
}

/** Throws a BadInput if there are corrections, for a text that is no table. */
export const refuseCorrections = ({ roles = [], transpose }: TableCorrections): void => {
  if (transpose || roles.length > 0)
    throw new BadInput(1, 'this text is not a table, so it has no columns to correct or transpose');
};
