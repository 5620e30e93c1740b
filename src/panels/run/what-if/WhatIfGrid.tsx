import { useMemo, useState } from 'react';
import { resultStyleOfSummary } from '../../../narration/results.ts';
import {
  failureScopeOf,
  formatCellDetail,
  formatCertaintyMark,
  formatResultSummary,
  hasColumnHeadings,
  linkToTrial,
  type TrialsWithSameResult,
  type WhatIfCell,
  type WhatIfTable,
  whatIfCellsOf,
} from '../../../narration/what-if.ts';
import type { Protocol } from '../../../sim/protocol/protocol.ts';
import { focus } from '../../../ui/focus.ts';
import { onPlainClick } from '../../../ui/plain-click.ts';
import { moveFocusInGrid } from './grid-keys.ts';
import styles from './WhatIfCases.module.css';

export interface WhatIfGridProps {
  readonly protocol: Protocol;
  readonly chosen: TrialsWithSameResult | undefined;
  readonly table: WhatIfTable;
  /**
   * The indices, in `whatIfCellsOf`, of the cells that the user has revealed while the answers are hidden. Undefined if all
   * answers are shown.
   */
  readonly revealed: readonly number[] | undefined;
  readonly onReveal: (revealed: readonly number[] | undefined) => void;
  readonly onChoose: (result: TrialsWithSameResult) => void;
}

interface ResultProps extends WhatIfGridProps {
  readonly name: string;
  readonly result: TrialsWithSameResult;
  /**
   * A badge such as `must`, which says that the paper's algorithm allows no other result. Empty if there is no badge.
   */
  readonly mark: string;
  readonly takesFocus?: boolean;
}

/** Shows one result in a What if cell, as a link to a run that produced it. */
export const ResultLink = ({
  name,
  chosen,
  mark,
  onChoose,
  protocol,
  result,
  table,
  takesFocus,
}: ResultProps) => {
  const [trial] = result.trials;
  const { isGrave, tone } = resultStyleOfSummary(result);
  const detail = formatCellDetail(result);
  const hash = useMemo(() => linkToTrial(protocol, table, trial), [protocol, table, trial]);
  return (
    <a
      ref={takesFocus ? focus : null}
      href={hash ?? location.hash}
      className={styles['result']}
      data-tone={tone}
      data-grave={isGrave}
      aria-label={`${name}: ${[result.label, detail, mark].filter(Boolean).join(', ')}`}
      aria-current={result === chosen}
      onClick={onPlainClick((event) => {
        event.preventDefault();
        onChoose(result);
      })}
    >
      <b>{result.label}</b> {detail !== '' && <small>{detail}</small>}{' '}
      {mark !== '' && <span className={styles['must']}>{mark}</span>}
    </a>
  );
};

const CellContent = ({
  cell,
  ...props
}: WhatIfGridProps & { readonly name: string; readonly cell: WhatIfCell }) => {
  const { results } = cell;
  const { onReveal, revealed, table } = props;
  const number = whatIfCellsOf(table).indexOf(cell);
  const [isClicked, setIsClicked] = useState(false);
  if (results.length === 0) return <span className={styles['pending']}>…</span>;
  if (revealed?.includes(number) === false)
    return (
      <button
        type="button"
        className={styles['result']}
        aria-label={`${props.name}: show the answer`}
        onClick={() => {
          setIsClicked(true);
          onReveal([...revealed, number]);
        }}
      >
        <b>?</b>
      </button>
    );
  return (
    <>
      {results.map((result, index) => (
        <ResultLink
          key={`${result.tone} ${formatResultSummary(result)}`}
          {...props}
          result={result}
          mark={formatCertaintyMark(cell)}
          takesFocus={isClicked && index === 0}
        />
      ))}
      {/* Announce the result explicitly: the Orca screen reader is silent when focus moves from a removed button to its replacement. */}
      {revealed?.at(-1) === number && (
        <p hidden data-spoken>
          {props.name}: {results.map(formatResultSummary).join(', or ')}
        </p>
      )}
    </>
  );
};

/** The What if table's grid, with one cell for each case. */
export const WhatIfGrid = (props: WhatIfGridProps) => {
  const { columns, question, rows, scene, title } = props.table;
  const heading = columns[0]?.group;
  return (
    <table
      className={styles['grid']}
      aria-label={title}
      data-columns={columns.length}
      data-dense={scene !== null}
      data-failures={failureScopeOf(question) !== undefined}
      onKeyDown={moveFocusInGrid}
    >
      {hasColumnHeadings(props.table) && (
        <thead>
          {heading && (
            <tr>
              <td rowSpan={2} />
              <th colSpan={columns.length}>{heading}</th>
            </tr>
          )}
          <tr>
            {!heading && <td rowSpan={1} />}
            {columns.map(({ label }) => (
              <th key={label} scope="col">
                {label}
              </th>
            ))}
          </tr>
        </thead>
      )}
      <tbody>
        {rows.map(({ cells, detail = '', label }) => (
          <tr key={label}>
            <th scope="row">
              {label.slice(0, label.length - detail.length)}
              {detail !== '' && <small>{detail}</small>}
            </th>
            {cells.map((cell) => (
              <td key={cell.name} colSpan={cell.span}>
                <div className={styles['cell']}>
                  <CellContent {...props} name={cell.name} cell={cell} />
                </div>
              </td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
};
