import { type CSSProperties, memo } from 'react';
import { explainUncommittedEntry } from '../../../../narration/text.ts';
import { pauseAndShowCaption } from '../../../../session/branches/tell-in-caption.ts';
import { pageSession, useSession } from '../../../../session/store.ts';
import { useIsQuestionOpen } from '../../../../session/story/use-is-question-open.ts';
import { isSameValue } from '../../../../sim/data/same-value.ts';
import type {
  FigureBox,
  FigureHeading,
  FigureLegend,
  GridDiagram,
} from '../../../../sim/protocol/figure.ts';
import { cssColour } from '../../../../ui/epoch.ts';
import styles from './GridTable.module.css';
import { useFittedColumns } from './use-fitted-columns.ts';

/** Tables with more rows use compact spacing. */
const MAX_WIDE_ROWS = 6;

const colourOf = ({ colour }: Pick<FigureBox, 'colour'>): CSSProperties =>
  // React's style type does not include custom properties.
  (colour === undefined ? {} : { '--colour': cssColour(colour) }) as CSSProperties;

const ServerHeading = ({ heading }: { readonly heading: FigureHeading }) => {
  const { label, node: id = label, detail, colour, isDown = false } = heading;
  const isSelected = useSession(
    ({ selection }) => selection?.kind === 'node' && selection.id === id,
  );
  return (
    <th scope="row">
      <button
        type="button"
        className={styles['name']}
        aria-pressed={isSelected}
        data-down={isDown}
        data-filled={colour !== undefined && !isDown}
        data-tip={detail && `${id}, ${detail}`}
        style={colourOf(heading)}
        onClick={() => pageSession.select({ kind: 'node', id })}
        onPointerEnter={() => pageSession.setHover({ kind: 'node', id })}
        onPointerLeave={() => pageSession.setHover(null)}
      >
        {id}
        {detail && <span className="unseen">, {detail}</span>}
      </button>
    </th>
  );
};

interface CellProps {
  readonly box: FigureBox;
  readonly legend: FigureLegend;
  /** Whether only the short text fits. */
  readonly isNarrow: boolean;
  /**
   * The server and log index that a click on this cell asks about, if the entry is uncommitted. Null if cells are not
   * clickable.
   */
  readonly subject: { readonly id: string; readonly entry: number } | null;
}

const explainEntry = ({ id, entry }: NonNullable<CellProps['subject']>): void => {
  const wait = explainUncommittedEntry(pageSession.playback.theRun(), id, entry);
  pageSession.select({ kind: 'node', id });
  if (wait !== null) pauseAndShowCaption(pageSession, `${wait.question} ${wait.answer}`);
};

const Cell = memo(({ box, legend, isNarrow, subject }: CellProps) => {
  const { text, shortText, details = [], style = 'outlined', isMarked = false } = box;
  const asks = !useIsQuestionOpen() && subject !== null && style === 'outlined';
  const Tag = asks ? 'button' : 'span';
  const tip = [
    style === 'tinted' ? legend.tinted : isNarrow && text,
    details.join(', '),
    asks && 'Why is it not committed?',
  ];
  return (
    <td>
      <Tag
        className={styles['cell']}
        translate="no"
        style={colourOf(box)}
        data-style={style}
        data-marked={isMarked}
        data-narrow={isNarrow}
        data-tip={tip.filter(Boolean).join('. ') || undefined}
        {...(asks && {
          type: 'button',
          onClick: () => explainEntry(subject),
        })}
      >
        {shortText === undefined ? (
          text
        ) : (
          <>
            <b>{shortText}</b> <span className={styles['content']}>{text}</span>
          </>
        )}
        <span className="unseen">
          {legend[style] && `${text && ', '}${legend[style]}`}
          {isMarked && `, ${legend.marked}`}
        </span>
      </Tag>
    </td>
  );
}, isSameValue);

interface GridTableProps {
  /**
   * A grid with a row for each server. The columns of its axis, such as log indices, come before any columns that
   * belong to a node.
   */
  readonly grid: GridDiagram;
  readonly title: string;
  readonly showsTitle: boolean;
  readonly caption: string;
  /** True if clicking an uncommitted entry explains, in the caption above the stage, why it is not committed. */
  readonly explainsEntries: boolean;
}

/** Draws a grid figure as a table, which scrolls and which a keyboard or screen reader can traverse. */
export const GridTable = ({
  grid,
  title,
  showsTitle,
  caption,
  explainsEntries,
}: GridTableProps) => {
  const { axis, columns, rows, legend } = grid;
  const indices = axis === undefined ? [] : columns.filter(({ node }) => node === undefined);
  const { scroller, firstWhole, onScroll } = useFittedColumns(indices.at(-1)?.label);
  return (
    <div
      ref={scroller}
      className={styles['scroller']}
      role="region"
      aria-label={title}
      // biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls, which the keyboard must be able to do
      tabIndex={0}
      onScroll={onScroll}
    >
      {showsTitle && <p className={styles['title']}>{title}</p>}
      <table className={styles['table']} data-close={rows.length > MAX_WIDE_ROWS}>
        <caption className="unseen">{caption}</caption>
        <thead>
          <tr>
            <th scope="col">
              <span className="unseen">Server</span>
            </th>
            {columns.map(({ label, detail, node }, index) => (
              <th
                key={`${node} ${label}`}
                scope="col"
                data-index={indices[index]?.label}
                data-tip={detail}
              >
                {label}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map((row) => (
            <tr key={row.label}>
              <ServerHeading heading={row} />
              {columns.map(({ label, node }, index) => (
                <Cell
                  key={`${node} ${label}`}
                  box={row.cells[index] ?? { text: '', style: 'dashed' }}
                  legend={{ dashed: 'missing', ...legend }}
                  isNarrow={index < firstWhole}
                  subject={explainsEntries ? { id: row.label, entry: Number(label) } : null}
                />
              ))}
            </tr>
          ))}
        </tbody>
      </table>
      {columns.length === 0 && <p className={styles['none']}>Nothing is stored yet.</p>}
    </div>
  );
};
