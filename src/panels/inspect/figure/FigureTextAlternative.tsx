import { describeBox, describeDiagram, describeHeading } from '../../../figures/describe.ts';
import type { Figure, GridDiagram } from '../../../sim/protocol/figure.ts';
import { SentenceWithValues } from '../../common/SentenceWithValues.tsx';
import styles from './FigureTextAlternative.module.css';

const Lines = ({ lines }: { readonly lines: readonly string[] }) =>
  lines.length > 0 && (
    <ul>
      {[...new Set(lines)].map((line) => (
        <li key={line}>
          <SentenceWithValues text={line} />
        </li>
      ))}
    </ul>
  );

/** Pairs items with their indices, for use as React keys. A grid's rows and columns have no other identity. */
const numbered = <Item,>(items: readonly Item[]) => [...items.entries()];

const GridTable = ({ grid, title }: { readonly grid: GridDiagram; readonly title: string }) => {
  const { axis = '', legend, rows } = grid;
  const columns = numbered(grid.columns).filter(
    ([index]) => grid.axis === undefined || rows.some(({ cells }) => cells[index]),
  );
  return (
    <table aria-label={title}>
      <thead>
        <tr>
          <td />
          {columns.map(([index, column]) => (
            <th key={index} scope="col">
              {(column.label ? `${axis} ${describeHeading(column)}` : column.callout)?.trim() ??
                `item ${index + 1}`}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {numbered(rows).map(([rowIndex, row]) => (
          <tr key={rowIndex}>
            <th scope="row">{describeHeading(row) || `row ${rowIndex + 1}`}</th>
            {columns.map(([index]) => {
              const cell = row.cells[index];
              return (
                <td key={index}>
                  <SentenceWithValues text={(cell && describeBox(cell, legend)) || 'empty'} />
                </td>
              );
            })}
          </tr>
        ))}
      </tbody>
    </table>
  );
};

interface FigureTextAlternativeProps {
  readonly figure: Figure;
  /** A sentence that says how the replicas in the figure differ. */
  readonly summary?: string | undefined;
  /** True if the text is displayed instead of the drawing. Otherwise it is visible only to screen readers. */
  readonly isVisible?: boolean;
}

/** A figure's text alternative: its conclusions, then a table for each grid and a list for any other diagram. */
export const FigureTextAlternative = ({
  figure,
  summary,
  isVisible = false,
}: FigureTextAlternativeProps) => (
  <div className={isVisible ? styles['text'] : 'unseen'}>
    {summary !== undefined && (
      <p>
        <SentenceWithValues text={summary} />
      </p>
    )}
    <Lines lines={figure.notes ?? []} />
    {numbered(figure.diagrams).map(([index, diagram]) =>
      diagram.kind === 'grid' ? (
        <GridTable key={index} grid={diagram} title={figure.title} />
      ) : (
        <Lines key={index} lines={describeDiagram(diagram)} />
      ),
    )}
  </div>
);
