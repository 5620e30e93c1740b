import type { ValueDisplayItem, VariableRow } from '../../../narration/variables.ts';

/**
 * The most items of a list that a screen reader speaks with the variable's name. Of a longer list, only the newest are
 * spoken.
 */
const MAX_SPOKEN_ITEMS = 4;

const formatItem = ({ peer, pieces }: ValueDisplayItem): string => {
  const value = pieces.map((piece) => (typeof piece === 'string' ? piece : piece.label)).join('');
  return peer ? `${peer} ${value}` : value;
};

const describeDisk = ({ onDisk }: VariableRow): string =>
  onDisk === undefined ? '' : `The disk still has: ${onDisk}.`;

const join = (...sentences: readonly (string | false | null | undefined)[]): string =>
  sentences.filter(Boolean).join(' ');

/** Returns the tooltip of a variable's button. */
export const variableTooltipOf = (row: VariableRow): string =>
  join(row.meaning && `${row.name}: ${row.meaning}.`, describeDisk(row), 'Go to its last change.');

/** Returns a variable's name and value, as a screen reader says them: `votedFor n2`. */
export const variableAccessibleNameOf = ({
  items,
  kind,
  name,
  omitted = 0,
}: VariableRow): string => {
  const spoken = kind === 'list' ? items.slice(-MAX_SPOKEN_ITEMS) : items;
  const earlier = items.length + omitted - spoken.length;
  return join(name, earlier > 0 && `${earlier} earlier, then`, spoken.map(formatItem).join(', '));
};

/**
 * Returns the accessible description of a variable's button, which a screen reader speaks after its name and value.
 * Unlike the tooltip, it omits the name and "Go to its last change".
 */
export const variableAccessibleDescriptionOf = (row: VariableRow): string =>
  join(
    row.isChanged && 'Changed in this step.',
    row.meaning && `${row.meaning}.`,
    describeDisk(row),
  );
