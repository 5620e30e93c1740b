import { printParseErrorCode, visit } from 'jsonc-parser';
import { BadInput, MAX_NESTING } from './located.ts';

/** A JSON value with its starting line, for error messages. */
export type LocatedJson = { readonly line: number } & (
  | { readonly kind: 'null' }
  | { readonly kind: 'boolean'; readonly value: boolean }
  | { readonly kind: 'number'; readonly value: number; readonly text: string }
  | { readonly kind: 'string'; readonly value: string }
  | { readonly kind: 'array'; readonly items: readonly LocatedJson[] }
  | { readonly kind: 'object'; readonly fields: ReadonlyMap<string, LocatedJson> }
);

/**
 * Lazily parses consecutive JSON values, such as JSON Lines.
 *
 * @throws BadInput with the line
 */
export function* valuesOfJson(text: string): Generator<LocatedJson, void> {
  let rest = text.trim() === '' ? '' : text;
  let line = 1;
  while (rest !== '') {
    const { values, nextLine, nextOffset } = parseFirstValue(rest, line);
    yield* values;
    rest = rest.slice(nextOffset);
    line = nextLine;
  }
}

const SYNTAX_ERRORS: Partial<Record<ReturnType<typeof printParseErrorCode>, string>> = {
  PropertyNameExpected: 'expected a field name in double quotes',
  ColonExpected: 'expected a colon',
  CommaExpected: 'expected a comma',
  CloseBraceExpected: 'expected a comma or }',
  CloseBracketExpected: 'expected a comma or ]',
  UnexpectedEndOfString: 'expected a closing quote',
  InvalidUnicode: 'expected four hexadecimal digits after \\u',
  InvalidEscapeCharacter: 'expected a valid escape sequence',
  InvalidCharacter: 'expected a string without control characters',
};

const MAX_QUOTED_LENGTH = 40;

const literal = (value: unknown, text: string, line: number): LocatedJson => {
  if (typeof value === 'string') return { line, kind: 'string', value };
  if (typeof value === 'number') return { line, kind: 'number', value, text };
  return typeof value === 'boolean' ? { line, kind: 'boolean', value } : { line, kind: 'null' };
};

/** Parses the first value of a text, and returns it with the position of whatever follows. */
const parseFirstValue = (
  text: string,
  firstLine: number,
): {
  readonly values: readonly LocatedJson[];
  readonly nextOffset: number;
  readonly nextLine: number;
} => {
  const values: LocatedJson[] = [];
  const containers: (LocatedJson[] | Map<string, LocatedJson>)[] = [];
  const next = { nextOffset: text.length, nextLine: firstLine };
  let field = '';
  const add = (value: LocatedJson, children?: LocatedJson[] | Map<string, LocatedJson>): void => {
    if (containers.length > MAX_NESTING)
      throw new BadInput(value.line, 'brackets are nested too deeply');
    const parent = containers.at(-1) ?? values;
    if (Array.isArray(parent)) parent.push(value);
    else parent.set(field, value);
    if (children !== undefined) containers.push(children);
  };
  visit(
    text,
    {
      onObjectBegin: (_offset, _length, line) => {
        const fields = new Map<string, LocatedJson>();
        add({ line: firstLine + line, kind: 'object', fields }, fields);
      },
      onArrayBegin: (_offset, _length, line) => {
        const items: LocatedJson[] = [];
        add({ line: firstLine + line, kind: 'array', items }, items);
      },
      onObjectEnd: () => containers.pop(),
      onArrayEnd: () => containers.pop(),
      onObjectProperty: (name) => {
        field = name;
      },
      onLiteralValue: (value: unknown, offset, length, line) =>
        add(literal(value, text.slice(offset, offset + length), firstLine + line)),
      onError: (code, offset, length, line) => {
        const error = printParseErrorCode(code);
        if (error !== 'EndOfFileExpected') {
          const found =
            text.slice(offset, offset + Math.min(length, MAX_QUOTED_LENGTH)) || 'the end';
          throw new BadInput(
            firstLine + line,
            `${SYNTAX_ERRORS[error] ?? 'expected a value'}, found ${found}`,
          );
        }
        next.nextOffset = offset;
        next.nextLine = firstLine + line;
      },
    },
    { disallowComments: true },
  );
  return { values, ...next };
};
