import { expect, it } from 'vitest';
import { readStatementKeys } from '../../panels/editor/places/branches.ts';
import { parseTypeScript } from '../../panels/editor/places/syntax.ts';
import { parseTyped } from '../../sandbox/source/compile.ts';
import { probeStatements } from '../../sandbox/source/statement-probes.ts';
import { EXAMPLES } from '../slips/examples.testing.ts';

const ODD = `function odd(list: number[]) { /* 𝒬\u2028 */ let a = 1
  type Unused = number
  outer: for (const each of list) do { if (each) continue outer; else { break } } while (a--)
  try { throw a } catch { a = 2 } finally { a = 3 }
  switch (a) { case 1: { a = 4 } default: list.forEach((each) => { a += each }) }
}`;

it.each([...EXAMPLES, ['odd statements', ODD]])(
  'gives each statement of %s the key that the sandbox reports',
  (_, source) => {
    const { script, tree } = parseTyped(source, 'code', true);
    const firstWord = (text: string) => /^(\w+|.)/.exec(text)?.[0];
    const keys = readStatementKeys(parseTypeScript(source), source);
    const words = new Map([...keys].map(([{ text }, key]) => [key, firstWord(text)]));
    const probed = [...probeStatements(tree)].map(([{ start }, { before }]) => [
      before.split("'")[1],
      firstWord(script.slice(start)),
    ]);
    expect(probed.map(([key]) => [key, words.get(key)])).toEqual(probed);
  },
);
