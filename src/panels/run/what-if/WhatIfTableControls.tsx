import { useLayoutEffect, useMemo } from 'react';
import {
  listRepeatedCellIndices,
  type WhatIfTable,
  whatIfCellsOf,
} from '../../../narration/what-if.ts';
import { keyReceivers } from '../../../session/page/controls.ts';
import type { Protocol } from '../../../sim/protocol/protocol.ts';
import { MenuButton } from '../../../ui/MenuButton.tsx';
import { useAsyncAction } from '../../common/use-async.ts';

interface WhatIfTableControlsProps {
  readonly table: WhatIfTable | null | undefined;
  readonly protocol: Protocol;
  readonly revealed: readonly number[] | undefined;
}

const download = async (
  { protocol, revealed, table }: WhatIfTableControlsProps,
  format: 'svg' | 'png',
): Promise<void> => {
  const [{ exportPicture }, { whatIfTablePicture }] = await Promise.all([
    import('../../inspect/picture/export-figure.tsx'),
    import('./table-picture.ts'),
  ]);
  if (table) await exportPicture(whatIfTablePicture(table, protocol, revealed), format);
};

/**
 * The "Save table" menu of a What if table. Also registers the table with the session, so that a presenter's remote
 * control can reveal its cells.
 */
export const WhatIfTableControls = (props: WhatIfTableControlsProps) => {
  const { table } = props;
  const { error, run } = useAsyncAction();
  const title = table?.title ?? '';
  const cellCount = table
    ? whatIfCellsOf(table).length
    : table === null
      ? 0
      : Number.POSITIVE_INFINITY;
  const repeats = useMemo(() => (table ? listRepeatedCellIndices(table) : []), [table]);
  useLayoutEffect(() => {
    keyReceivers.setState({ table: { title, cellCount, repeats } });
    return () => keyReceivers.setState({ table: null });
  }, [title, cellCount, repeats]);
  if (cellCount === 0) return null;
  return (
    <div className="desk-only">
      <MenuButton
        disabled={!table || whatIfCellsOf(table).some(({ results }) => results.length === 0)}
        groups={() => [
          (['svg', 'png'] as const).map((format) => ({
            label: `Download as ${format.toUpperCase()}`,
            onSelect: () =>
              run(
                () => download(props, format),
                () => '',
              ),
          })),
        ]}
      >
        Save table
      </MenuButton>
      {error !== undefined && <p role="alert">The table could not be saved. {error}</p>}
    </div>
  );
};
