import { expect, it } from 'vitest';
import { randomRun } from '../../protocols/testing/every-folder/folders.ts';
import { randomSearch } from '../../protocols/testing/every-folder/random-search.ts';
import { isRegistered } from '../../protocols/testing/every-folder/selected.ts';
import type { SharedTests } from '../../protocols/testing/every-folder/shared-runs.ts';
import { isServerId } from '../../sim/data/identifiers.ts';
import { milliseconds, seconds } from '../../sim/data/time.ts';
import { Run } from '../../sim/run/run.ts';
import { storedCopiesAt } from '../cluster/copies.ts';
import { copiesAtLocation } from '../cluster/places.ts';
import { violationToMarkAt } from './choose-harm.ts';
import { evidenceIfUnchanged, lastRequestOfClient } from './unchanged-evidence.ts';

const LATER_MILLIS = [0, 5, 15, 40, 300];

const isSafety = ({ boundMicros, isAboutTime, isTimedSafety }) =>
  isTimedSafety || !(isAboutTime || boundMicros);

const listFaults = (run, finding) => {
  const evidence = evidenceIfUnchanged(run, finding) ?? [];
  const isWaiting = ({ node }) =>
    !isServerId(node) &&
    (lastRequestOfClient(run, node)?.completedByEvent ?? Infinity) >= run.eventCount;
  const chips = evidence.map(({ node, place }) => {
    const [only, second] = (place && copiesAtLocation(storedCopiesAt(run, node), place)) ?? [];
    return (
      only &&
      !second &&
      !only.isVariable &&
      JSON.stringify([place, only.label, only.epoch, only.state])
    );
  });
  const { id, isInternal, isInvariant } = finding.monitor;
  return [
    evidence.some(isWaiting) && 'a framed card has no reply',
    chips[1] && new Set(chips).size === 1 && 'all framed chips are equal',
    !isInternal &&
      !isInvariant &&
      violationToMarkAt(run, { results: {} }) === null &&
      'there is no label',
  ].flatMap((fault) => (fault ? `${id} at ${run.nowMicros}: ${fault}` : []));
};

/** Looks at each safety violation of a run when it happens, and a few times afterwards. */
const findFaults = (protocol, scenario, untilMicros = scenario.untilMicros) => {
  const run = Run.start(protocol, scenario);
  run.advanceTo(untilMicros);
  return run.broken
    .filter(({ monitor }) => isSafety(monitor))
    .flatMap((finding) =>
      LATER_MILLIS.flatMap((millis) => {
        run.seekTo(Math.min(untilMicros, finding.atMicros + milliseconds(millis)));
        return listFaults(run, finding);
      }),
    );
};

export const appliesTo = isRegistered;

export const tests: SharedTests = (protocol) => {
  it('labels each rule’s harm, and frames only what shows it', () => {
    const faults = (protocol.ruleScenarios?.() ?? []).flatMap(({ rule, scenario }) =>
      findFaults(protocol, { ...scenario, rulesOff: [rule] }).map((fault) => `${rule}: ${fault}`),
    );
    expect(faults).toEqual([]);
  });

  randomSearch('labels an allowed harm, and frames only what shows it', { count: 3 }, (seeds) => {
    for (const seed of seeds)
      expect(findFaults(protocol, randomRun(protocol, seed), seconds(4))).toEqual([]);
  });
};
