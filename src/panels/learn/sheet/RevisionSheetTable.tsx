import type { MouseEvent } from 'react';
import { findLinkedRule } from '../../../course/sheets/address.ts';
import type { SheetGrid, SheetStatement, SheetTextSpan } from '../../../course/sheets/sheet.ts';
import { pageSession } from '../../../session/store.ts';
import { onPlainClick } from '../../../ui/plain-click.ts';
import { ErrorMessage } from '../../common/ErrorMessage.tsx';
import styles from './Sheet.module.css';
import { useOpenRuleCounterexample } from './use-open-rule-counterexample.ts';

/** A table with more columns than this gets the stacked layout on a tablet, and not only on a phone. */
const MAX_TABLET_COLUMNS = 4;

/** Prevents a line break inside a sum. "2f + 1" broken after "2f" would read as a different bound. */
const keepSumsWhole = (text: string): string => text.replace(/ ([+−]) /g, '\u00a0$1\u00a0');

interface Following {
  readonly onFollow: (event: MouseEvent, href: string) => void;
}

const Spans = ({ onFollow, spans }: Following & { readonly spans: readonly SheetTextSpan[] }) =>
  spans.map(({ href, text }) =>
    href === undefined ? (
      keepSumsWhole(text)
    ) : (
      <a
        key={`${text} ${href}`}
        href={href}
        onClick={onPlainClick((event) => onFollow(event, href))}
      >
        {keepSumsWhole(text)}
      </a>
    ),
  );

const Statements = ({ cell, onFollow }: Following & { readonly cell: readonly SheetStatement[] }) =>
  cell.map(({ algorithm = '', spans }) => (
    <p key={algorithm}>
      {algorithm !== '' && <b>{`${algorithm}: `}</b>}
      <Spans spans={spans} onFollow={onFollow} />
    </p>
  ));

/**
 * A protocol's revision sheet as a table, or several sheets side by side. On a narrow screen, each row stacks its cells
 * under their column names.
 */
export const RevisionSheetTable = ({
  grid: { columns, rows },
  title,
}: {
  readonly grid: SheetGrid;
  readonly title: string;
}) => {
  const [showWhy, error] = useOpenRuleCounterexample();
  const follow = (event: MouseEvent, href: string): void => {
    const rule = findLinkedRule(href);
    if (rule === null) pageSession.closeDialog();
    else {
      event.preventDefault();
      showWhy(rule);
    }
  };
  // The row of column names goes below any first rows that all columns share. If there are none, it is a `thead`, which
  // print repeats on each page.
  const namesIndex = rows.findIndex(({ cells }) => cells.length > 1);
  const names = (
    <tr key="columns" className={styles['columns']}>
      <td />
      {columns.map((column) => (
        <th key={column.text} scope="col">
          <Spans spans={[column]} onFollow={follow} />
        </th>
      ))}
    </tr>
  );
  return (
    <div
      className={styles['sheet']}
      data-divided={columns.length > 0}
      data-wide={columns.length > MAX_TABLET_COLUMNS}
    >
      {error !== undefined && <ErrorMessage role="alert" text={error} />}
      <table aria-label={title}>
        {namesIndex === 0 && <thead>{names}</thead>}
        <tbody>
          {rows.flatMap(({ cells, label }, rowIndex) => [
            rowIndex > 0 && rowIndex === namesIndex && names,
            <tr key={label}>
              <th scope="row">{label}</th>
              {cells.map((cell, index) => (
                <td
                  key={columns[index]?.text ?? ''}
                  {...(cells.length > 1
                    ? { 'data-column': columns[index]?.text }
                    : { colSpan: Math.max(1, columns.length) })}
                >
                  <Statements cell={cell} onFollow={follow} />
                </td>
              ))}
            </tr>,
          ])}
        </tbody>
      </table>
    </div>
  );
};
