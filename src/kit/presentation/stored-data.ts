/** Shortcuts for the stored data in a server's description. */

import type { LogCell, NodeDescription } from '../../sim/protocol/descriptions.ts';
import { lastCells } from './explain.ts';
import { formatPreview } from './words.ts';

/** Returns a server's `key=value` items with their one-line summary. */
export const describeItems = (
  items: readonly string[],
): Pick<NodeDescription, 'items' | 'value'> => ({ items, value: formatPreview(items) });

/** Describes a log whose first `committedLength` entries are committed. */
export const describeLog = <Entry>(
  log: Parameters<typeof lastCells<Entry>>[0],
  cellOf: (entry: Entry) => Omit<LogCell, 'committed' | 'index'>,
  committedLength = log.length,
): Pick<NodeDescription, 'committedLength' | 'log' | 'logLength'> => ({
  log: lastCells(log, (entry, index) =>
    Object.assign(cellOf(entry), { committed: index <= committedLength }),
  ),
  logLength: log.length,
  committedLength,
});

/** Returns the content of a cell that its label colours. */
export const valueCell = (epoch: number, label: string): Omit<LogCell, 'committed' | 'index'> => ({
  epoch,
  label,
  value: label,
});
