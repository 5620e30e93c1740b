import { LIMITS } from '../../limits.ts';
import type { Step } from './step.ts';

const MAX_DEPTH = 5;

/** Writes a value as `console.log` prints it, such as `Map {n1: [1, 2]}`. Each item costs a tick. */
export const show = (value: unknown, tick: Step['tick'], depth = 0): string => {
  if (typeof value === 'string') return depth === 0 ? value : JSON.stringify(value);
  if (typeof value === 'function') return '[function]';
  if (typeof value !== 'object' || value === null || value instanceof Error) return String(value);
  if (depth > MAX_DEPTH) return '…';
  const list = <Item>(items: Iterable<Item>, format: (item: Item) => string): string =>
    [...items]
      .map((item) => {
        tick();
        return format(item);
      })
      .join(', ');
  const member = (item: unknown): string => show(item, tick, depth + 1);
  const entry = ([key, item]: [unknown, unknown]): string => `${show(key, tick)}: ${member(item)}`;
  if (value instanceof Map) return `Map {${list(value, entry)}}`;
  if (!(Symbol.iterator in value)) return `{${list(Object.entries(value), entry)}}`;
  return `${value instanceof Set ? 'Set ' : ''}[${list(value as Iterable<unknown>, member)}]`;
};

/** Returns the sandbox's `console`, which adds its lines to the running step's record. */
export const createConsole = ({ record, tick }: Step): object => {
  const log = (...values: unknown[]): void => {
    const { output } = record;
    if (output.length > LIMITS.consoleLines) return;
    const text = values.map((value) => show(value, tick)).join(' ');
    const most = LIMITS.consoleLineCharacters;
    if (output.length === LIMITS.consoleLines)
      output.push('The rest of the output of this step is left out.');
    else output.push(text.length > most ? `${text.slice(0, most)}…` : text);
  };
  return { log, info: log, warn: log, error: log, debug: log, table: log, dir: log };
};
