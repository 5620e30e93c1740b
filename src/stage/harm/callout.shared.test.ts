import { expect, it, onTestFinished, vi } from 'vitest';
import { loadNarrator } from '../../narration/index.ts';
import { formatViolationLabel } from '../../narration/violations/marked-harm.ts';
import { violationToMarkAt } from '../../narration/violations.ts';
import { isRegistered } from '../../protocols/testing/every-folder/selected.ts';
import type { SharedTests } from '../../protocols/testing/every-folder/shared-runs.ts';
import { isServerId } from '../../sim/data/identifiers.ts';
import { ScenarioError } from '../../sim/scenario/errors.ts';
import { chipRowsOf } from '../chips/rows.ts';
import { boxAt } from '../layout/free-space.ts';
import {
  boxesOverlap,
  distance,
  firstIntersection,
  isBoxInside,
  ORIGIN,
} from '../layout/geometry.ts';
import {
  composeViolationLabel,
  markViolationsDuringTest,
  openScenarioAt,
  safetyViolationMicros,
  seekFully,
  stagesOnSmallScreens,
} from '../testing/harm-picture.ts';
import { stageViewModelOf } from '../use-stage.ts';

/** A long run is checked in several turns. */
const harmOf = (session) => {
  vi.advanceTimersByTime(1_000);
  return session.store.getState().harm;
};

const faultsOf = (session, screen, isMoving: boolean): readonly string[] => {
  const { evidence, id, label } = harmOf(session);
  const { boundaries, layout, placed, scene } = composeViolationLabel(session, screen, isMoving);
  const { box, frames, lines, tails } = placed;
  const rows = chipRowsOf(stageViewModelOf(session.store.getState()), layout);
  const unframed = (evidence ?? []).filter(({ node, place }) => {
    const kinds = frames.filter((frame) => frame.node === node).map(({ kind }) => kind);
    if (!isServerId(node)) return !kinds.includes('card');
    // The checker of convergence names a key, and some rows show a log instead.
    return place && rows.has(node) && id !== 'convergence' ? !kinds.includes('chip') : !kinds[0];
  });
  return [
    ...unframed.map((each) => `${JSON.stringify(each)} has no frame`),
    lines.join(' ') !== label && 'the label is cut',
    !isBoxInside(box, boxAt(ORIGIN, layout.size)) && 'the label leaves the stage',
    scene.bodies.some((body) => boxesOverlap(box, body)) && 'the label covers a disc or a card',
    frames.some((frame) => boxesOverlap(box, frame.box)) && 'the label covers a frame',
    tails.some((tail) => distance(...tail) > 170) && 'a tail is too long',
    tails.some((tail) => boundaries.some(({ line }) => firstIntersection(...tail, line))) &&
      'a tail crosses the partition',
    isMoving && tails.length > 0 && 'a moving stage has a tail',
  ].flatMap((fault) => (fault ? `${label} at ${screen.name}: ${fault}` : []));
};

const allFaultsOf = (session): readonly string[] =>
  stagesOnSmallScreens(session.playback.theRun().scenario).flatMap((screen) =>
    [false, true].flatMap((isMoving) => faultsOf(session, screen, isMoving)),
  );

export const appliesTo = isRegistered;

export const tests: SharedTests = async (protocol, runs) => {
  await loadNarrator(protocol);
  const counterexamples = protocol.ruleScenarios?.() ?? [];

  it.each(counterexamples)(
    'marks the harm without $rule, clear of the nodes, unless it is only a delay',
    ({ breaks, rule, scenario: story }) => {
      const scenario = { ...story, rulesOff: [rule] };
      const run = runs.of(scenario);
      const atMicros = safetyViolationMicros(run, breaks);
      if (atMicros === null) {
        expect(violationToMarkAt(run)?.id).not.toBe(breaks);
        return;
      }
      vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
      onTestFinished(() => vi.useRealTimers());
      const session = markViolationsDuringTest(openScenarioAt(protocol, scenario, atMicros));
      const linked = harmOf(session);
      // Only a broken guarantee in the past outranks the evidence of this instant.
      if (linked.evidence === null)
        expect([linked.isMild, violationToMarkAt(run, { property: breaks }).isMild]).toEqual([
          false,
          true,
        ]);
      expect(allFaultsOf(session)).toEqual([]);
      const { placed } = composeViolationLabel(session, stagesOnSmallScreens(scenario)[0]);

      for (const later of [
        Math.round((atMicros + scenario.untilMicros) / 2),
        scenario.untilMicros,
      ]) {
        seekFully(session, later);
        if (!linked.isMild) expect(harmOf(session)).toMatchObject({ isMild: false });
      }
      if (harmOf(session)) expect(allFaultsOf(session)).toEqual([]);

      seekFully(session, Math.max(0, atMicros - 1));
      if (atMicros > 0) expect(harmOf(session)?.atMicros ?? 0).toBeLessThan(atMicros);
      seekFully(session, atMicros);
      expect(harmOf(session)).toEqual(linked);
      expect(composeViolationLabel(session, stagesOnSmallScreens(scenario)[0]).placed).toEqual(
        placed,
      );
    },
  );

  it('has no red callout while every rule is on', () => {
    const red = counterexamples.flatMap(({ rule, scenario }) => {
      try {
        // A red mark lasts until the end of its run.
        const harm = violationToMarkAt(runs.of({ ...scenario, rulesOff: [] }));
        return harm?.isMild === false ? `${rule}: ${formatViolationLabel(harm)}` : [];
      } catch (error) {
        // The script names a message that only the broken run sends.
        if (error instanceof ScenarioError) return [];
        throw error;
      }
    });
    expect(red).toEqual([]);
  });
};
