/** A value as released, with commas between any siblings or members, and the same as a list where that is known. */
export interface ListedValue {
  readonly value: string | null;
  readonly elements?: readonly string[] | undefined;
}

/** A typed value has at most 64 characters, and so at most this many parts between commas. */
const MAX_PARTS = 65;

/** Splits text at commas, but not inside a written value. */
const parseElements = (text: string, written: ReadonlySet<string>): readonly string[] => {
  if (written.has(text)) return [text];
  const parts = text.split(',');
  if (written.size === 0 || parts.every((part) => written.has(part))) return parts;
  // For each suffix, the reading with the fewest elements that nobody wrote: their number, and the end of its first.
  const unknown = new Array<number>(parts.length + 1).fill(0);
  const ends = parts.map((_, index) => index + 1);
  for (let start = parts.length - 1; start >= 0; start--) {
    let value = parts[start] ?? '';
    let fewest = (unknown[start + 1] ?? 0) + (written.has(value) ? 0 : 1);
    const last = Math.min(parts.length, start + MAX_PARTS);
    for (let end = start + 2; fewest > 0 && end <= last; end++) {
      value += `,${parts[end - 1]}`;
      if (!written.has(value) || (unknown[end] ?? 0) >= fewest) continue;
      fewest = unknown[end] ?? 0;
      ends[start] = end;
    }
    unknown[start] = fewest;
  }
  const elements: string[] = [];
  for (let start = 0; start < parts.length; start = ends[start] ?? parts.length)
    elements.push(parts.slice(start, ends[start]).join(','));
  return elements;
};

/**
 * Returns the siblings or members in a value: one for a plain value, and none for null. A user's protocol or a typed
 * history gives only text, which is read here and nowhere else.
 *
 * @param written the values that clients have written to the key, which tell `a,b` from `a` and `b`
 */
export const elementsOf = (
  { elements, value }: ListedValue,
  written: ReadonlySet<string> = new Set(),
): readonly string[] => elements ?? (value === null ? [] : parseElements(value, written));
