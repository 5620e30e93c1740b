const LINE_WIDTH = 100;

/** Whether the value at this path is written on one line, however long. */
type IsOneLine = (path: readonly string[]) => boolean;

const formatValue = (
  value: unknown,
  path: readonly string[],
  isOneLine: IsOneLine,
  usedWidth: number,
): string => {
  if (typeof value !== 'object' || value === null || isOneLine(path)) return JSON.stringify(value);
  const isList = Array.isArray(value);
  const entries = Object.entries(value).filter(([, member]) => member !== undefined);
  const indent = '  '.repeat(path.length);
  const members = entries.map(([key, member], index) => {
    const start = isList ? '' : `${JSON.stringify(key)}: `;
    const comma = index < entries.length - 1 ? ',' : '';
    const used = indent.length + 2 + start.length + comma.length;
    return `${start}${formatValue(member, [...path, key], isOneLine, used)}${comma}`;
  });
  const [open, close] = isList ? '[]' : '{}';
  const line = `${open}${members.join(' ')}${close}`;
  const isFlatList = isList && value.every((member) => typeof member !== 'object');
  if (members.length === 0 || (isFlatList && usedWidth + line.length <= LINE_WIDTH)) return line;
  return [open, ...members.map((member) => `${indent}  ${member}`), `${indent}${close}`].join('\n');
};

/** Formats JSON with one member per line, except that a short list of strings stays on one, as Biome wants. */
export const formatJson = (value: object, isOneLine: IsOneLine = () => false): string =>
  `${formatValue(value, [], isOneLine, 0)}\n`;
