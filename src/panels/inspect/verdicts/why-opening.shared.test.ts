import { expect } from 'vitest';
import { blockedRequests } from '../../../check/metrics/blocked-requests.ts';
import { causeOf } from '../../../check/run/violation-cause.ts';
import { listResults } from '../../../hunt/why/results.ts';
import { episodeComputedSoFar, violationOutcomesOf } from '../../../narration/index.ts';
import { harmOfClaim, headlineOf } from '../../../narration/results.ts';
import { randomSearch } from '../../../protocols/testing/every-folder/random-search.ts';
import type { SharedTests } from '../../../protocols/testing/every-folder/shared-runs.ts';
import { walkAtRandom } from '../../../session/testing/walks.ts';
import type { Run } from '../../../sim/run/run.ts';

/** Checks an ending against the words of its headline, so that the test does not repeat the ranking. */
const checkOpening = (stop, run: Run): void => {
  if (stop.type !== 'ending' || stop.question) return;
  const headline = headlineOf(stop);
  const violations = run.broken.flatMap(({ atEvent, monitor: { id, title } }) =>
    atEvent < run.eventCount
      ? { id, title, isExpected: causeOf(run, { id, promised: true }) === 'allows' }
      : [],
  );
  const [first] = listResults(run, {
    violations,
    blocked: blockedRequests(run),
    ending: episodeComputedSoFar(run)?.stops.at(-1),
  });
  const violation = violationOutcomesOf(run).find(
    ({ property, text }) =>
      stop.ending.violation &&
      (headline.startsWith(text) || headline.startsWith(`This run has violated “${property}”`)),
  );
  const subjects = stop.ending.claims
    .filter((claim) => harmOfClaim(claim) && headline.startsWith(claim.text.split(/(?<=\.) /)[0]))
    .map(({ request }) => request?.id ?? 'cluster');
  if (violation)
    expect(first?.result, headline).toEqual({ kind: 'violation', id: violation.propertyId });
  else if (subjects.length > 0)
    expect(subjects, headline).toContain(
      first?.result.kind === 'violation' ? first.result.id : (first?.request ?? 'cluster'),
    );
};

export const tests: SharedTests = (protocol) => {
  randomSearch(
    'opens on the result that the headline gives first',
    { count: 2, cost: 20 },
    async (seeds) => {
      for (const seed of seeds) await walkAtRandom(protocol, seed, checkOpening);
    },
  );
};
