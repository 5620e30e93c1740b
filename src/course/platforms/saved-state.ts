import { sortBy } from 'es-toolkit/array';
import * as v from 'valibot';
import { fitsPayload, packText } from '../../scenario/links/pack-text.ts';
import { textChecksum, unpackText } from '../../scenario/links/payload.ts';
import { formerKeyOf } from '../former-keys.ts';
import type { Item } from '../items/item.ts';
import {
  EDITION,
  type ItemWork,
  itemWorkSchema,
  type StudentAnswer,
  type StudentWork,
} from '../work.ts';

/** The size of `cmi.suspend_data` in SCORM 1.2. */
const MAX_STATE_CHARACTERS = 4_096;

const VERSION_PREFIX = '1.';
const STATUSES = ['open', 'predicted', 'late'] as const;

/** A story's answers take one character each. Other work is stored whole. */
const stateSchema = v.record(
  v.string(),
  v.union([v.pipe(v.string(), v.regex(/^[\da-z]*$/)), itemWorkSchema]),
);

const questionsOf = ({ story }: Item): string =>
  JSON.stringify(
    story?.asks.map(({ question, options }) => [question, options.map(({ text }) => text)]),
  );

/** Answers are stored by position, so those to a lecturer's own story are dropped when its questions change. */
const keyWithTitle = (item: Item): string =>
  textChecksum(item.key.startsWith('story/') ? item.key + questionsOf(item) : item.key);

/** Leaves the title out where the content identifies a lecturer's own item, so that it can be renamed. */
const shortKey = (item: Item, items: readonly Item[]): string => {
  const contentOf = (each: Item): string | undefined =>
    each.key.startsWith('story/') && each.story?.asks.length ? questionsOf(each) : each.contentKey;
  const content = contentOf(item);
  const isUnique =
    content !== undefined && items.every((other) => other === item || contentOf(other) !== content);
  return isUnique ? textChecksum(content) : keyWithTitle(item);
};

/** Lists the IDs under which any release may have stored an item, starting with today's. */
const storedKeys = (item: Item, items: readonly Item[]): readonly string[] => [
  shortKey(item, items),
  keyWithTitle(item),
  keyWithTitle({ ...item, key: formerKeyOf(item.key) }),
];

const encodeAnswer = ({ option, status }: StudentAnswer): string =>
  (((option ?? -1) + 1) * STATUSES.length + STATUSES.indexOf(status)).toString(36);

const decodeAnswers = ({ story }: Item, codes: string): readonly StudentAnswer[] =>
  (story?.asks ?? []).map(({ question, options }, index) => {
    const code = Number.parseInt(codes[index] ?? '0', 36);
    const option = Math.floor(code / STATUSES.length) - 1;
    const answer = options[option]?.text ?? null;
    return {
      question,
      answer,
      option: answer === null ? null : option,
      status: STATUSES[code % STATUSES.length] ?? 'open',
    };
  });

const scoreOnly = ({ edition, score }: ItemWork): ItemWork => ({
  ...(edition !== undefined && { edition }),
  ...(score !== undefined && { score: Number(score.toFixed(4)) }),
});

/**
 * Encodes work in under 4,096 characters, which leaves room to respell it. If it does not fit, as few items as needed
 * keep only their scores, the longest first. The limits of a course ensure that answers and scores always fit.
 */
export const encodeState = (
  items: readonly Item[],
  work: StudentWork,
): { readonly state: string; readonly omitted: readonly Item[] } => {
  const entries = items.flatMap((item) => {
    const each = work[item.key];
    return each === undefined ? [] : { item, key: shortKey(item, items), each };
  });
  const pack = (omitted: ReadonlySet<Item>): string | null => {
    const stored = entries.map(({ each, item, key }) => [
      key,
      each.answers?.map(encodeAnswer).join('') ?? (omitted.has(item) ? scoreOnly(each) : each),
    ]);
    const json = JSON.stringify(Object.fromEntries(stored));
    const state = VERSION_PREFIX + packText(json);
    return state.length < MAX_STATE_CHARACTERS && fitsPayload(json) ? state : null;
  };
  const longestFirst = sortBy(
    entries.filter(({ each }) => each.answers === undefined),
    [({ each }) => -JSON.stringify(each).length],
  );
  const omitted = new Set<Item>();
  let state = pack(omitted);
  for (const { item } of longestFirst) state ??= pack(omitted.add(item));
  if (state === null)
    throw new RangeError(`The saved state exceeds ${MAX_STATE_CHARACTERS} characters.`);
  // Long work can take less room than shorter work, once it is compressed.
  for (const item of [...omitted].slice(0, -1)) {
    omitted.delete(item);
    const fuller = pack(omitted);
    if (fuller === null) omitted.add(item);
    else state = fuller;
  }
  return { state, omitted: items.filter((item) => omitted.has(item)) };
};

/** Decodes the state from `encodeState`. Returns null if it is damaged or has another version. */
export const decodeState = (items: readonly Item[], state: string): StudentWork | null => {
  if (state === '') return {};
  if (!state.startsWith(VERSION_PREFIX) || state.length > MAX_STATE_CHARACTERS) return null;
  const unpacked = unpackText(state.slice(VERSION_PREFIX.length));
  if (unpacked.kind !== 'text') return null;
  const parsed = v.safeParse(v.pipe(v.string(), v.parseJson(), stateSchema), unpacked.text);
  if (!parsed.success) return null;
  return Object.fromEntries(
    items.flatMap((item) => {
      const stored = storedKeys(item, items)
        .map((key) => parsed.output[key])
        .find((each) => each !== undefined);
      if (stored === undefined) return [];
      return [
        [item.key, typeof stored === 'string' ? { answers: decodeAnswers(item, stored) } : stored],
      ];
    }),
  );
};

/** Scores from 0 to 1 by a short ID, in the course's order. A reading that was opened has 1. */
export type ItemScores = ReadonlyMap<string, number>;

const withoutAnswers = (items: readonly Item[]): readonly Item[] =>
  items.filter(({ story }) => !story?.asks.length);

/** Lists the score of every item except the stories with questions, whose answers a score cannot restore. */
export const encodeScores = (items: readonly Item[], work: StudentWork): ItemScores =>
  new Map(
    withoutAnswers(items).map((item) => [
      shortKey(item, items),
      item.questions.length === 0 ? Number(item.key in work) : (work[item.key]?.score ?? 0),
    ]),
  );

/** Returns the work that the result of `encodeScores` stands for. */
export const decodeScores = (items: readonly Item[], scores: ItemScores): StudentWork =>
  Object.fromEntries(
    withoutAnswers(items).flatMap((item) => {
      const score = storedKeys(item, items)
        .map((key) => scores.get(key))
        .find(Boolean);
      if (!score) return [];
      const result = { ...(item.kind === 'check' && { edition: EDITION }), score };
      return [[item.key, item.questions.length === 0 ? {} : result]];
    }),
  );
