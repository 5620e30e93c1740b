import type { TableCorrections, TypedTable } from '../../../check/tables/table.ts';
import { Button } from '../../../ui/Button.tsx';
import { Select } from '../../../ui/Select.tsx';
import styles from './RecordedHistory.module.css';
import {
  areColumnRolesInDoubt,
  columnRoleChoices,
  MAX_SHOWN_TABLE_SIZE,
  withColumnRole,
} from './table-grid.ts';
import type { ParsedUserText } from './typed-reading.ts';

interface ParsedTableGridProps {
  readonly table: TypedTable;
  readonly reading: ParsedUserText;
  readonly isSchedule: boolean;
  readonly corrections: TableCorrections;
  readonly onCorrect: (corrections: TableCorrections) => void;
}

/** Shows a pasted table as it was parsed. A menu above each column lets the user correct its role, such as Process. */
export const ParsedTableGrid = ({
  table,
  reading,
  isSchedule,
  corrections,
  onCorrect,
}: ParsedTableGridProps) => {
  const columns = [...table.columns.slice(0, MAX_SHOWN_TABLE_SIZE.columns).entries()];
  const rows = [...(table.columns[0]?.cells.keys() ?? [])];
  const wrong = reading.kind === 'problem' ? reading.cell : undefined;
  return (
    <details open={areColumnRolesInDoubt(table, reading, corrections)}>
      <summary className={styles['gridSummary']}>
        The table as it is read{table.isTransposed && ', with your rows as columns'}
        {rows.length > MAX_SHOWN_TABLE_SIZE.rows &&
          ` (the first ${MAX_SHOWN_TABLE_SIZE.rows} rows)`}
      </summary>
      <div className={styles['gridHeading']}>
        <Button onClick={() => onCorrect({ transpose: !corrections.transpose })}>Transpose</Button>
      </div>
      <div className={styles['grid']} translate="no">
        <table aria-label="The table as it is read">
          <thead>
            <tr>
              {columns.map(([index, { heading, role }]) => (
                <th key={index} scope="col">
                  <div>{heading.text}</div>
                  <Select
                    label={`Role of column ${index + 1} ${heading.text}`.trim()}
                    choices={columnRoleChoices(role, isSchedule)}
                    value={role ?? 'unknown'}
                    onChange={(chosen) =>
                      chosen !== 'unknown' && onCorrect(withColumnRole(corrections, index, chosen))
                    }
                  />
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {rows.slice(0, MAX_SHOWN_TABLE_SIZE.rows).map((row) => (
              <tr key={row}>
                {columns.map(([index, { cells, role }]) => {
                  const { column, line, text } = cells[row] ?? {};
                  return (
                    <td key={index} data-role={role}>
                      {wrong?.line === line && wrong?.column === column ? (
                        <mark>{text || '?'}</mark>
                      ) : (
                        text
                      )}
                    </td>
                  );
                })}
              </tr>
            ))}
          </tbody>
        </table>
      </div>
    </details>
  );
};
