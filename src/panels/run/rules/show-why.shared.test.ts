import { expect, it } from 'vitest';
import { judgeRun } from '../../../check/run/judge-run.ts';
import { findFinalHarm } from '../../../hunt/safeguards/final-harm.ts';
import { usualMessageDelayOf } from '../../../narration/cluster/delay.ts';
import type { SharedTests } from '../../../protocols/testing/every-folder/shared-runs.ts';
import { comparisonLink } from '../../../scenario/links/comparison-link.ts';
import { decodeLink } from '../../../scenario/links/link.ts';
import { withRuleExplained } from '../../../session/comparison/describe-comparison.ts';
import { openComparison } from '../../../session/comparison/open-comparison.ts';
import { presimulateRun } from '../../../session/comparison/record-run.ts';
import { loadRunsWithAndWithoutRule } from './load-show-why.ts';

/** The last step may wait this many message delays for the clients' replies. */
const REPLY_DELAYS = 4;

export const appliesTo = ({ rules }) => rules.length > 0;

export const tests: SharedTests = (protocol) => {
  it.each(protocol.ruleScenarios())('ends Show why on the harm without $rule', async (entry) => {
    const comparison = await loadRunsWithAndWithoutRule(protocol, entry);
    const { sides, untilMicros } = comparison;
    const { branches } = decodeLink(comparisonLink(comparison).hash).tree;
    const linked = { ...comparison, title: '', about: '', sides: branches };
    const { about, title } = comparison;
    expect(withRuleExplained(linked)).toMatchObject({ about, title });
    const [real, altered] = await Promise.all(
      sides.map(
        async ({ scenario }) => (await presimulateRun(protocol, scenario, untilMicros)).run,
      ),
    );
    const statusOf = (run, id) => judgeRun(run, { properties: [id] })[0].status;
    if (statusOf(altered, entry.breaks) === 'not-seen') {
      expect(untilMicros).toBe(entry.scenario.untilMicros);
      return;
    }
    const harm = findFinalHarm(real, altered);
    expect(harm).toBeDefined();
    const { plan, player } = await openComparison(comparison);
    expect(plan.endsOnHarm).toBe(true);
    const lateMicros = player.steps.at(-1)[1].atMicros - untilMicros;
    expect(lateMicros).toBeGreaterThanOrEqual(0);
    expect(lateMicros).toBeLessThanOrEqual(REPLY_DELAYS * usualMessageDelayOf(altered.scenario));
    const safe = player.sides[0].session.playback.theRun();
    safe.seekTo(player.steps.at(-1)[0].atMicros);
    expect(statusOf(safe, harm.id)).not.toBe('violated');
  });
};
