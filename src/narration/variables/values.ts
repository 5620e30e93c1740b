import type {
  Chip,
  Hidden,
  List,
  PerServerValues,
  Phrase,
  Readings,
} from '../../kit/variables/value.ts';

/** The value of a variable that is shown. */
export type ShownVariableValue =
  | List
  | PerServerValues
  | { readonly kind: 'single'; readonly phrase: Phrase };

/** Converts a variable's reading to a `ShownVariableValue`, by wrapping a bare phrase as the kind `single`. */
export const toShownVariableValue = (reading: Readings[string]): ShownVariableValue | Hidden =>
  typeof reading === 'object' && reading !== null && 'kind' in reading
    ? reading
    : { kind: 'single', phrase: reading };

/** Flattens a phrase into a list of strings and chips (the small boxes that show stored values). */
export const flattenPhrase = (phrase: Phrase): readonly (string | Chip)[] => {
  if (phrase === null) return ['none'];
  if (typeof phrase !== 'object') return [String(phrase)];
  return 'label' in phrase ? [phrase] : phrase.flatMap(flattenPhrase);
};

const chipText = ({ epoch, index, label }: Chip): string => {
  const content = epoch === undefined ? label : `(${epoch}, ${label})`;
  return index === undefined ? content : `${index}: ${content}`;
};

/** Returns a phrase as text. It omits a chip's state, since committing an entry does not change the log. */
export const phraseText = (phrase: Phrase): string =>
  flattenPhrase(phrase)
    .map((piece) => (typeof piece === 'string' ? piece : chipText(piece)))
    .join('');

/** Returns the items of a list from a position on. */
export const listItemsFromIndex = ({ itemAt, length }: List, start: number): readonly Phrase[] => {
  const first = Math.max(0, start);
  return Array.from({ length: length - first }, (_, offset) => itemAt(first + offset));
};

/** Returns a value as text, with at most the last `maxItems` of a list. */
export const valueText = (
  value: ShownVariableValue,
  maxItems = Number.POSITIVE_INFINITY,
): string => {
  if (value.kind === 'single') return phraseText(value.phrase);
  const items =
    value.kind === 'table'
      ? [...value.cells].map(([id, cell]) => `${id}: ${phraseText(cell)}`).sort()
      : [
          ...(value.length > maxItems ? ['…'] : []),
          ...listItemsFromIndex(value, value.length - maxItems),
        ];
  return items.map(phraseText).join(', ') || 'empty';
};

/** Returns whether two values of one variable read the same. */
export const isSameValue = (a: ShownVariableValue, b: ShownVariableValue): boolean => {
  if (a.kind !== 'list' || b.kind !== 'list') return valueText(a) === valueText(b);
  const { sources } = b;
  if (
    a.sources.length === sources.length &&
    a.sources.every((each, index) => each === sources[index])
  )
    return true;
  if (a.length !== b.length) return false;
  for (let position = a.length - 1; position >= 0; position--)
    if (phraseText(a.itemAt(position)) !== phraseText(b.itemAt(position))) return false;
  return true;
};

/** Returns whether a value holds anything but none, 0 and false. */
export const hasNonDefaultValue = (value: ShownVariableValue): boolean => {
  if (value.kind === 'single') return Boolean(value.phrase);
  return value.kind === 'list' ? value.length > 0 : [...value.cells.values()].some(Boolean);
};
