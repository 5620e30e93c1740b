/* Shortens a message's label by whole words, so that what remains is still the protocol's own wording. */
import type { MessageDescription } from '../../sim/protocol/descriptions.ts';

/** Matches a word. A tuple or vector, such as `(1, A)` or `y={1, 2}`, counts as one. */
const WORD = /(?:[([{⟨][^)\]}⟩]*[)\]}⟩]|\S)+/g;
/** Matches the words that only say what the next number counts. */
const UNIT = /^(?:epoch|index|level|nonce|round|seq|slot|term|token|view)$/;
const NUMBER = /^#?\d+$/;
const TUPLE = /^[([⟨]/;
const ASSIGNMENT = /^[^=]+=.+$/;

type Words = readonly string[];
type Labelled = Pick<MessageDescription, 'label' | 'value'>;

/**
 * Drops words such as `term` before a number, and shortens the name if content follows it: `AppendEntries x=1` becomes
 * `Append x=1`. `RequestVote 2` stays, since `Request` would mean something else.
 */
const withoutUnits = ([name = '', ...others]: Words): Words => {
  const details = others.filter(
    (word, index) => !(UNIT.test(word) && NUMBER.test(others[index + 1] ?? '')),
  );
  const hasContent = details.some((word) => /\p{L}/u.test(word) && !TUPLE.test(word));
  return [(hasContent && /^[A-Z][a-z]{3,}(?=[A-Z][a-z]+$)/.exec(name)?.[0]) || name, ...details];
};

/** Removes the matching words at the end: the details that come after a name and its value. */
const withoutLast = (words: Words, pattern: RegExp): Words =>
  words.length > 1 && pattern.test(words.at(-1) ?? '')
    ? withoutLast(words.slice(0, -1), pattern)
    : words;

/**
 * Returns only the most informative word, if there is one: `denied` for `vote denied`, or `x=1` for `Append x=1`.
 * Otherwise returns all the words.
 */
const keyWordOf = (words: Words): Words => {
  const [name = '', last = '', ...others] = words;
  const isAnswer = /^[a-z]+$/.test(name) && /^[a-z]+ed$/.test(last);
  return others.length === 0 && (isAnswer || ASSIGNMENT.test(last)) ? [last] : words;
};

/** Reduces a proposal to its value: `ACCEPT (2, B)` becomes `ACCEPT B`. */
const withValueOnly = (words: Words, value: string | undefined): Words => {
  const [name = '', tuple = '', ...others] = words;
  return others.length === 0 && value && tuple.endsWith(`, ${value})`) ? [name, value] : words;
};

const listAllForms = ({ label, value }: Labelled): readonly string[] => {
  const plain = withoutUnits(label.match(WORD) ?? []);
  const withoutTuples = withoutLast(plain, TUPLE);
  // Drop a number only if it directly follows the name. After any other word it completes a phrase, as in `COMMIT at
  // 218`.
  const withoutNumbers =
    withoutTuples.length === 2 ? withoutLast(withoutTuples, NUMBER) : withoutTuples;
  const forms = [
    plain,
    withValueOnly(plain, value),
    withoutTuples,
    withoutNumbers,
    keyWordOf(withoutNumbers),
  ];
  return [...new Set([label, ...forms.map((words) => words.join(' '))])];
};

/**
 * Lists the forms of a message's label, longest first: `AppendEntries x=1`, `Append x=1`, `x=1`. A form is left out
 * if another label on the stage has it too, as `ACCEPT (1, A)` and `ACCEPT (2, B)` both have `ACCEPT`.
 */
export const listShortLabels = (
  message: Labelled,
  onStage: readonly Labelled[],
): readonly string[] => {
  const others = onStage.filter(({ label }) => label !== message.label);
  const taken = new Set(others.flatMap(listAllForms));
  return listAllForms(message).filter((form) => form === message.label || !taken.has(form));
};
