import { type HeadingRole, ROLES } from '../../../check/tables/headings.ts';
import type { TableCorrections, TypedTable } from '../../../check/tables/table.ts';
import { capitalised } from '../../../scenario/wording.ts';
import type { ParsedUserText } from './typed-reading.ts';

/**
 * The most rows and columns of a pasted table that are displayed. The first rows are enough to check each column's
 * role.
 */
export const MAX_SHOWN_TABLE_SIZE = { rows: 200, columns: 110 } as const;

/** Returns the roles that a column can be given. */
export const columnRoleChoices = (
  role: HeadingRole | null,
  isSchedule: boolean,
): readonly { readonly value: HeadingRole | 'unknown'; readonly label: string }[] =>
  [...(role === null ? (['unknown'] as const) : []), ...ROLES].map((value) => ({
    value,
    label: capitalised(value === 'process' && isSchedule ? 'transaction' : value),
  }));

/** Adds the choice of a role for the column at an index. */
export const withColumnRole = (
  corrections: TableCorrections,
  index: number,
  role: HeadingRole,
): TableCorrections => ({
  ...corrections,
  roles: [
    ...(corrections.roles ?? []).filter(([column]) => column !== String(index + 1)),
    [String(index + 1), role],
  ],
});

/**
 * Returns a key that identifies a table by its headings. The user's corrections apply only while this key stays the
 * same.
 */
export const tableHeadingsKeyOf = (table: TypedTable | null): string =>
  JSON.stringify(table?.columns.map(({ heading }) => heading.text) ?? []);

/** Whether the user should check the roles: the table has a mistake or an unknown column, or has been corrected. */
export const areColumnRolesInDoubt = (
  { columns }: TypedTable,
  { kind }: ParsedUserText,
  { roles, transpose }: TableCorrections,
): boolean =>
  kind === 'problem' ||
  columns.some(({ role }) => role === null) ||
  (roles ?? transpose) !== undefined;
