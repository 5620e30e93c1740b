import { useEffect, useLayoutEffect, useRef } from 'react';
import type { VariableRow } from '../../../narration/variables.ts';
import type { NodeId } from '../../../sim/data/identifiers.ts';
import {
  variableAccessibleDescriptionOf,
  variableAccessibleNameOf,
  variableTooltipOf,
} from './row-text.ts';
import { VariableItemList } from './VariableItemList.tsx';
import styles from './Variables.module.css';
import { VariableValueItem } from './VariableValueItem.tsx';

interface RowProps {
  readonly row: VariableRow;
  /** Goes to the step that last changed a variable. Without it, names are plain text. */
  readonly onTrace?: ((name: string) => void) | undefined;
}

const Name = ({ onTrace, row }: RowProps) =>
  onTrace ? (
    <button
      type="button"
      className={styles['name']}
      data-tip={variableTooltipOf(row)}
      aria-label={variableAccessibleNameOf(row)}
      aria-description={variableAccessibleDescriptionOf(row)}
      onClick={() => onTrace(row.name)}
    >
      {row.name}
    </button>
  ) : (
    <span data-tip={row.meaning ?? undefined}>{row.name}</span>
  );

/**
 * Returns role `none` if names are buttons, which removes the description list's semantics. A button's label already
 * includes the value, so a screen reader would otherwise speak the name and the value twice.
 */
const roleOf = (onTrace: RowProps['onTrace']): 'none' | undefined => onTrace && 'none';

/**
 * Once a row has needed more than half a line, gives it a whole line for good, so that rows do not jump back and forth
 * during playback.
 */
const keepWide = (row: HTMLElement | null): void => {
  if (row?.style.minWidth !== '') return;
  if (row.offsetWidth > (row.parentElement?.offsetWidth ?? 0) / 2 + 1) row.style.minWidth = '100%';
};

const Row = ({ onTrace, row }: RowProps) => {
  const element = useRef<HTMLDivElement>(null);
  // Measure before the first paint, because a new panel is sized around its rows. On later renders measure after the
  // paint, which forces no extra layout.
  useLayoutEffect(() => keepWide(element.current), []);
  useEffect(() => keepWide(element.current));
  return (
    <div ref={element} data-variable={row.name} data-changed={row.isChanged}>
      <dt role={roleOf(onTrace)}>
        <Name row={row} onTrace={onTrace} />
      </dt>
      <dd>
        {row.kind === 'list' ? (
          <VariableItemList {...row} />
        ) : (
          row.items[0] && <VariableValueItem {...row.items[0]} />
        )}
      </dd>
    </div>
  );
};

interface VariableRowsProps extends Pick<RowProps, 'onTrace'> {
  readonly rows: readonly VariableRow[];
  readonly peers?: readonly NodeId[];
}

const PeerTable = ({ onTrace, peers = [], rows }: VariableRowsProps) => (
  <table className={styles['peers']} translate="no">
    <thead>
      <tr>
        <td />
        {peers.map((id) => (
          <th key={id} scope="col">
            {id}
          </th>
        ))}
      </tr>
    </thead>
    <tbody>
      {rows.map((row) => (
        <tr key={row.name} data-variable={row.name} data-changed={row.isChanged}>
          <th scope="row">
            <Name row={row} onTrace={onTrace} />
          </th>
          {peers.map((id) => {
            const cell = row.items.find(({ peer }) => peer === id);
            return <td key={id}>{cell && <VariableValueItem {...cell} />}</td>;
          })}
        </tr>
      ))}
    </tbody>
  </table>
);

/**
 * Lists variables with their values, two to a line where they fit. Variables that have a value for each server follow
 * in a table.
 */
export const VariableRows = ({ onTrace, peers = [], rows }: VariableRowsProps) => (
  <>
    <dl className={styles['rows']} role={roleOf(onTrace)} translate="no">
      {rows.map(
        (row) => row.kind !== 'table' && <Row key={row.name} row={row} onTrace={onTrace} />,
      )}
    </dl>
    {peers.length > 0 && (
      <PeerTable
        rows={rows.filter(({ kind }) => kind === 'table')}
        peers={peers}
        onTrace={onTrace}
      />
    )}
  </>
);
