import { expect } from 'vitest';
import { commandText } from '../../kit/presentation/words.ts';
import { writesOf, writesText } from '../../protocols/families/commit/transactions.ts';
import {
  agrees,
  agreesWithEvents,
  findHiddenFacts,
  withChangedFacts,
  withOppositeWords,
} from '../../protocols/testing/check-sentence.ts';
import type { SentenceChecks, ShownClaim } from '../../protocols/testing/claim-checks.ts';
import { stepEventOf, type Typed } from '../../protocols/testing/step-event.ts';
import { keyOf } from '../../sim/clients/operation.ts';
import type { Conclusion, Sentence } from '../../sim/protocol/phases.ts';
import type { EventRecord } from '../../sim/run/record.ts';

export type SentenceFactChecks = SentenceChecks<unknown, Typed>;

/** Requires a check to accept a sentence, and to reject it once any of its facts is changed. */
const verify = (
  sentence: Sentence,
  accepts: (each: Sentence) => boolean,
  context: unknown,
  others: readonly Sentence[] = [],
): void => {
  const message = JSON.stringify([sentence, context]);
  expect(findHiddenFacts(sentence), `hidden facts in ${message}`).toEqual([]);
  expect(accepts(sentence), `false sentence ${message}`).toBe(true);
  expect(
    [...withChangedFacts(sentence), ...others].filter(accepts),
    `weak check ${message}`,
  ).toEqual([]);
};

/** Checks a phase's sentence against the events in which correct servers took the step. */
export const checkStepFacts = (
  { steps }: SentenceFactChecks,
  { id, sentence }: { readonly id: string; readonly sentence?: Sentence | null | undefined },
  records: readonly EventRecord[],
  claim: ShownClaim<unknown>,
): void => {
  const check = steps[id];
  if (!check || !sentence) throw new Error(`The phase ${id} needs a sentence and a check.`);
  const correct = records.filter(({ node }) => claim.run.world.node(node ?? '').behaviour === null);
  const events = (correct.length > 0 ? correct : records).map((record) =>
    stepEventOf(claim.run, record),
  );
  const found = events.map((event) => ({
    node: event.node,
    truths: check(event, { ...claim, events }),
  }));
  verify(
    sentence,
    (each) => agreesWithEvents(each, found),
    [id, found],
    withOppositeWords(sentence),
  );
};

/** Checks the sentence of a fate, condition or answer against the servers' states. */
export const checkEndingFacts = (
  endingFacts: SentenceFactChecks['endingFacts'],
  { facts = {}, kind, text }: Conclusion,
  claim: ShownClaim<unknown>,
): void => {
  const { client, operation } = claim.request ?? {};
  const earlier = (stated: unknown): boolean =>
    claim.run.operations
      .slice(0, -1)
      .some((each) => writesText(writesOf(each.operation) ?? []) === stated);
  const given = operation
    ? { client, key: keyOf(operation), write: commandText(operation) }
    : 'earlier' in facts
      ? { earlier }
      : {};
  const truths = endingFacts[kind]?.(claim) ?? {};
  verify({ facts, text }, (each) => agrees(each, truths, given), [kind, truths]);
};
