/* Feeds a reader damaged and stretched samples. Each text depends only on the samples and its seed. */
import { expect } from 'vitest';
import { isSoak } from '../../../sim/testing/soak.ts';
import { createDraw, createStretcher, type Draw, linesOf, pick, tokensOf } from './mutate.ts';
import { isRefusal, type ParserWithSamples } from './reader.ts';

const FIRST_SEED = Number(process.env['QUORATE_FIRST_SEED'] ?? 1);

/** A soak tries this many times as many texts. */
const SOAK_FACTOR = 20;

/** One text is stretched for this many that are damaged. */
const DAMAGED_PER_STRETCHED = 5;

/** At this length, a pattern that backtracks in cubic time would not finish. */
const STRETCHED_CHARACTERS = 15_000;

const MAX_SAMPLE_DRAWS = 500;
const MAX_SHRINKING_STEPS = 300;

/** Words of JavaScript, which an error for users has only by accident. */
const LEAK =
  /\bundefined\b|\bNaN\b|\[object \w+\]|native code|Cannot read prop|[^"] is not a function|not iterable|Invalid (?:array|string) length|call stack/;

/** A reader may accept a text or refuse it. Anything else is a bug. */
type Outcome =
  | { readonly kind: 'accepted' | 'refused' }
  | { readonly kind: 'bug'; readonly error: unknown };

/** Reads a text, and unless `onlyReads` is set, uses the result. */
const tryText = async (
  reader: ParserWithSamples,
  text: string,
  onlyReads = false,
): Promise<Outcome> => {
  try {
    const use = await reader.read(text);
    if (!onlyReads) await use();
    return { kind: 'accepted' };
  } catch (error) {
    if (!isRefusal(error)) return { kind: 'bug', error };
    const [leak] = LEAK.exec(error.message) ?? [];
    return leak === undefined || text.includes(leak) ? { kind: 'refused' } : { kind: 'bug', error };
  }
};

/** Returns a function that draws one of the samples that the reader accepts. */
const createSampler = async (
  reader: ParserWithSamples,
): Promise<(draw: Draw) => Promise<string>> => {
  const candidates = await reader.samples();
  const outcomes = new Map<string, Outcome>();
  return async (draw) => {
    for (let count = 0; count < MAX_SAMPLE_DRAWS; count++) {
      const text = pick(candidates, draw) ?? '';
      if (!outcomes.has(text)) outcomes.set(text, await tryText(reader, text, true));
      if (outcomes.get(text)?.kind === 'accepted') return text;
    }
    throw new Error(`The ${reader.name} reader accepts none of its samples.`);
  };
};

/** Removes lines, and then tokens, for as long as the text still shows a bug. */
const shrink = async (text: string, fails: (text: string) => Promise<boolean>): Promise<string> => {
  let shortest = text;
  let steps = 0;
  for (const split of [linesOf, tokensOf]) {
    let parts = split(shortest);
    for (let size = Math.ceil(parts.length / 2); size >= 1; size = Math.floor(size / 2))
      for (let index = 0; index < parts.length && steps++ < MAX_SHRINKING_STEPS; ) {
        const fewer = parts.toSpliced(index, size);
        if (await fails(fewer.join(''))) parts = fewer;
        else index += size;
      }
    shortest = parts.join('');
  }
  return shortest;
};

/** Returns whether a reader accepts a text. A bug is thrown, with its seed and a shrunk text. */
const checkText = async (
  reader: ParserWithSamples,
  seed: number,
  text: string,
  onlyReads = false,
): Promise<boolean> => {
  const outcome = await tryText(reader, text, onlyReads);
  if (outcome.kind !== 'bug') return outcome.kind === 'accepted';
  const fails = async (each: string): Promise<boolean> =>
    (await tryText(reader, each, onlyReads)).kind === 'bug';
  const shrunk = JSON.stringify(await shrink(text, fails));
  throw new Error(`With seed ${seed}, the ${reader.name} reader fails on ${shrunk}`, {
    cause: outcome.error,
  });
};

/** Expects a reader to accept or clearly refuse some damaged texts, and a few stretched ones. */
export const expectOnlyRefusals = async (
  reader: ParserWithSamples,
  count: number,
): Promise<void> => {
  const drawSample = await createSampler(reader);
  let accepted = 0;
  for (let index = 0; index < count * (isSoak ? SOAK_FACTOR : 1); index++) {
    const seed = FIRST_SEED + index;
    const draw = createDraw(seed, reader.name);
    const sample = await drawSample(draw);
    let text = sample;
    for (let edits = pick([1, 1, 1, 2, 3], draw); edits > 0; edits--)
      text = reader.mutate(text, await drawSample(draw), draw);
    if (await checkText(reader, seed, text)) accepted += 1;
    if (index % DAMAGED_PER_STRETCHED === 0)
      await checkText(reader, seed, createStretcher(sample, draw)(STRETCHED_CHARACTERS), true);
  }
  // Otherwise the damage is too coarse to get past the parser.
  expect(accepted).toBeGreaterThan(0);
};
