import { expect } from 'vitest';
import { lastStepOfStop, type NarrationStop } from '../../narration/index.ts';
import { notesOfEvent } from '../../narration/lookahead/notes.ts';
import { requestFatesAtEnding } from '../../narration/results.ts';
import { explainNodeWaits } from '../../narration/text.ts';
import { type Blank, blanksOf } from '../../sim/changes/blank.ts';
import { decidingStepsOf } from '../../sim/changes/deciding-step.ts';
import { isServerId } from '../../sim/data/identifiers.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import type { EventRecord } from '../../sim/run/record.ts';
import type { Run } from '../../sim/run/run.ts';
import { checkClaim } from './check-claims.ts';
import type { RandomPicker } from './walks.ts';

/** The words of the original's reasoning. A client's own reason for giving up is a fact. */
const REASONING =
  /because(?! no reply came)|majorit|quorum|\bmust\b|needed|is chosen|up to date|is behind|\bcan(not)? (elect|commit(?! it)|choose|read)/i;

const listMutations = ({ check, isOriginal, original, suggestions }: Blank): readonly string[] =>
  [
    ...suggestions,
    ...['true', 'false', `not (${original})`, `${original} + 1`, `${original} - 1`],
    ...['<', '≤', '=', '≠', '≥', '>'].map((sign) => original.replace(/[<≤=≠≥>]/, sign)),
  ].filter((formula) => check(formula) === null && !isOriginal(formula));

/** Retypes one or two blanks, with a suggestion or a mechanical change. */
export const generateFormulaChanges = (
  protocol: Protocol,
  pick: RandomPicker,
): Readonly<Record<string, string>> =>
  Object.fromEntries(
    Array.from({ length: pick([1, 2]) }, () => pick(blanksOf(protocol))).map((blank) => [
      blank.id,
      pick(listMutations(blank)),
    ]),
  );

const expectNoReason = (text: string): void => {
  expect(text.replace(/“[^”]*”|evaluates .*/g, '')).not.toMatch(REASONING);
  expect(text).not.toMatch(/undefined|NaN|Infinity|\[object| {2}| [,.]/);
};

/** Checks that a stop of a changed run, its rows and its servers give no reason, and that its claims hold. */
export const checkChangedStop = (stop: NarrationStop, run: Run): void => {
  const { protocol, records, world } = run;
  const { claim, decidingEvent } = lastStepOfStop(stop);
  expect(stop.text).toMatch(/[.?]$/);
  expectNoReason(stop.text);
  if (claim) checkClaim(run, claim);
  for (const { text } of requestFatesAtEnding(stop)) expectNoReason(text);
  for (const id of world.nodeIds) {
    for (const { answer } of explainNodeWaits(run, id)) expectNoReason(answer);
    if (isServerId(id)) expectNoReason(protocol.describeNode(world.node(id).state).belief);
  }
  if (decidingEvent === undefined) return;
  const results = decidingStepsOf(records.at(decidingEvent) ?? { effects: [] });
  expect(results).not.toEqual([]);
  const openings = [
    `With your change, ${records.at(decidingEvent)?.node} `,
    ...results.map(({ result }) => `is ${result}; the paper’s`),
  ];
  expect(openings.some((each) => stop.text.includes(each))).toBe(true);
};

/** What a fact implies about its step: a message that it sends, or a field that it leaves. `$1` is the pattern's group. */
const IMPLICATIONS: readonly (readonly [RegExp, string])[] = [
  [/^votes for (n\d+)/, 'vote granted to $1'],
  [/^denies its vote to (n\d+)/, 'vote denied to $1'],
  [/^(?:starts an election for|becomes leader of|sees) term (\d+)/, 'currentTerm = $1;'],
  [/^becomes leader/, 'Leader;'],
  [/^(?:commits (?:index|indices \d+ to)|sets its commitIndex to) (\d+)/, 'commitIndex = $1;'],
  [/^rejects AppendEntries/, 'reject index'],
  [/^starts ballot (\d+)/, 'PREPARE $1 '],
  [/^sends (PROMISE \d+)/, '$1 '],
  [/^(?:adopts|proposes its own value) (\S+) .*ballot (\d+)/, 'ACCEPT ($2, $1)'],
  [/^rejects (?:PREPARE|ACCEPT) (\d+)/, 'NACK $1,'],
  [/^learns the value (\S+)/, '$1 chosen;'],
  [/^votes yes/, 'YES to'],
  [/^votes no/, 'NO to'],
  [/^sends (QUERY \S+)/, '$1 to'],
  [/^(?:writes|reads) (\w+=\S+)/, 'STORE $1'],
];

const listEvidence = (protocol: Protocol, { after, effects }: EventRecord): string => {
  const { fields = [], role, value } = after ? protocol.describeNode(after) : {};
  const sent = effects.flatMap((each) =>
    each.kind === 'send' ? `${protocol.describeMessage(each.message).label} to ${each.to}` : [],
  );
  return [role, value, ...fields.map((each) => `${each.name} = ${each.value}`), ...sent, ''].join(
    '; ',
  );
};

/** Checks every note of a changed run, which the event log and the cards quote, against its step's messages and state. */
export const checkNotesOfChangedRun = ({ protocol, records }: Run): void => {
  for (const { effect, record } of [...records].flatMap(notesOfEvent)) {
    if (effect.text === '') continue;
    expectNoReason(`${effect.text}${effect.callout ?? ''}`);
    expect(protocol.narrate(record)?.citation).toBeUndefined();
    for (const [pattern, implied] of IMPLICATIONS) {
      const expected = pattern.exec(effect.text)?.[0].replace(pattern, implied);
      if (expected) expect(listEvidence(protocol, record), effect.text).toContain(expected);
    }
  }
};
