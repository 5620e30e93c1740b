import { expect, test } from 'vitest';
import { setUpExperiment } from '../../../narration/experiments/set-up.ts';
import { loadNarrator } from '../../../narration/index.ts';
import { ALLOWS_NO_VIOLATION, resultStyleOfKind } from '../../../narration/model/report.ts';
import {
  narratedOutcomesOf,
  violationOutcomesOf,
} from '../../../narration/outcomes/run-outcomes.ts';
import { episodeOfLastActionAt } from '../../../narration/stops/narrator.ts';
import { ruleStory } from '../../../protocols/testing/conformance.ts';
import { libraryRun, runOf } from '../../../protocols/testing/scenario-runs.ts';
import { twoPhaseCommit } from '../../../protocols/two-phase-commit/index.ts';
import { conformance } from '../../../protocols/two-phase-commit/testing/conformance.testing.ts';
import {
  outcomeColour,
  placeTimelineMarks,
  spaceTimelineByOutcomes,
  timeToWindowFraction,
  timeWindowOf,
  windowFractionToTime,
  withPhaseStops,
} from './timeline.ts';

const outcome = (kind, millis, label, isRoutine = false) => ({
  kind,
  atMicros: millis * 1_000,
  label,
  text: label,
  isRoutine,
});
const window = { fromMicros: 0, toMicros: 1_000_000 };
const labelled = (outcomes, current) =>
  placeTimelineMarks(outcomes, current, window, 1_000, () => 80).map((mark) => [
    mark.outcome.label,
    mark.labelX !== null,
  ]);

test('a fault keeps its label when marks are crowded, if necessary beside that of the current outcome', () => {
  const outcomes = [
    outcome('fault', 100, 'crash n1'),
    outcome('answered', 130, 'x=1 done'),
    outcome('committed', 500, 'y', true),
  ];
  expect(labelled(outcomes, null)).toEqual([
    ['crash n1', true],
    ['x=1 done', false],
  ]);
  expect(labelled(outcomes, outcomes[1])).toEqual([
    ['crash n1', true],
    ['x=1 done', true],
  ]);
});

test('a fault is labelled before a later election that is close to it', () => {
  const outcomes = [outcome('fault', 500, 'partition'), outcome('elected', 530, 'n2 elected')];
  expect(labelled(outcomes, null)[0]).toEqual(['partition', true]);
});

test.each([0, 2_500_000, 29_999_999, 95_000_000, 3_600_000_000])(
  'the window contains the moment shown, %i',
  (nowMicros) => {
    const { fromMicros, toMicros } = timeWindowOf(
      { nowMicros, seenMicros: nowMicros, untilMicros: 3_600_000_000 },
      false,
    );
    expect(fromMicros).toBeLessThanOrEqual(nowMicros);
    expect(toMicros).toBeGreaterThanOrEqual(nowMicros);
    expect(toMicros - fromMicros).toBeLessThanOrEqual(30_000_000);
  },
);

const firstViolationIn = (run) => {
  const [first] = violationOutcomesOf(run);
  return [first.label, outcomeColour(first, () => null)];
};

test('a broken guarantee is red, and an anomaly that the protocol allows is amber', () => {
  const rule = 'two-phase-commit/force-vote';
  const broken = runOf(twoPhaseCommit, { ...ruleStory(twoPhaseCommit, rule), rulesOff: [rule] });
  expect(firstViolationIn(broken)).toEqual(['guarantee violated', 'var(--bad)']);
  const allowed = libraryRun(twoPhaseCommit, 'duplicate-request');
  expect(firstViolationIn(allowed)).toEqual(['allowed anomaly', 'var(--caution)']);
});

test.each(['refused', 'aborted'])('a request that is %s is grey, like its row', (kind) => {
  expect(resultStyleOfKind('unsuccessful', ALLOWS_NO_VIOLATION).tone).toBe('neutral');
  expect(outcomeColour(outcome(kind, 100, 'x=1'), () => 'var(--value-1)')).toBe('var(--soft)');
});

test('a violation after a broken assumption is amber and expected', () => {
  const run =
    conformance.violations['two-phase-commit/atomicity lost-writes crashes'](twoPhaseCommit);
  expect(firstViolationIn(run)).toEqual(['expected violation', 'var(--bad)']);
});

test('a broken guarantee keeps its mark beside another outcome', () => {
  const outcomes = [
    outcome('violated', 100, 'guarantee violated'),
    outcome('fault', 101, 'crash n1'),
  ];
  expect(labelled(outcomes, null)).toEqual([['guarantee violated', true]]);
});

test('the phases of a short write can each be clicked, and scrubbing to a position gives its time', () => {
  const outcomes = [1_000, 1_012, 1_025, 1_031, 9_000].map((millis) =>
    outcome('step', millis, 'x'),
  );
  const spaced = spaceTimelineByOutcomes({ fromMicros: 0, toMicros: 12_000_000 }, outcomes);
  expect(
    placeTimelineMarks(outcomes, null, spaced, 300, () => 9).filter(({ isTarget }) => isTarget),
  ).toHaveLength(5);
  for (const micros of [0, 7, 1_000_000, 1_020_001, 5_000_000, 12_000_000])
    expect(windowFractionToTime(spaced, timeToWindowFraction(spaced, micros))).toBe(micros);
});

test('the votes of a transaction get a mark, and its commit only one', async () => {
  await loadNarrator(twoPhaseCommit);
  const run = setUpExperiment(twoPhaseCommit, {
    title: 'Commit',
    setup: ['c1 transaction b=1 c=1 to n1', { waitMillis: 200 }],
  });
  const added = withPhaseStops(narratedOutcomesOf(run), episodeOfLastActionAt(run).stops).map(
    ({ phase }) => phase?.step.id,
  );
  expect(added).toContain('vote-yes');
  expect(added).not.toContain('commit');
});
