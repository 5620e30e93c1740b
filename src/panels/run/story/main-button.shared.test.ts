import { expect, it } from 'vitest';
import { hasFreeActions } from '../../../protocols/free-play.ts';
import { randomSearch } from '../../../protocols/testing/every-folder/random-search.ts';
import type { SharedTests } from '../../../protocols/testing/every-folder/shared-runs.ts';
import { sendRequestStep } from '../../../session/free-play/suggest-action.ts';
import { performFreePlayStep } from '../../../session/free-play/take-step.ts';
import { pageSession } from '../../../session/store.ts';
import { createRandomPicker } from '../../../session/testing/walks.ts';
import { streamKey } from '../../../sim/data/random.ts';
import { serverIds } from '../../../sim/world/nodes.ts';
import { visitFreePlay } from '../../testing/main-button.ts';

const state = pageSession.store.getState;
const run = pageSession.playback.theRun;

const MAX_NEXTS = 150;

const observe = (): readonly unknown[] => {
  const { compared, held, mode, pendingSeek } = state();
  return [
    compared,
    held,
    mode,
    pendingSeek,
    run().scenario,
    run().nowMicros,
    run().eventCount,
    location.hash,
  ];
};

/** Takes some offers, besides any Next, unless one leads to another page. */
const checkPresses = async (
  visit: Awaited<ReturnType<typeof visitFreePlay>>,
  count: number,
): Promise<void> => {
  const labels: string[] = [];
  const rules: string[] = [];
  for (let nexts = 0; labels.length < count && location.hash === ''; ) {
    const label = await visit.rest();
    if (label === 'Next') expect(++nexts).toBeLessThan(MAX_NEXTS);
    else labels.push(label);
    const walk = `${labels.join('; ')}: ${label}`;
    const [before, { loadCount }, hadActions] = [
      observe(),
      state(),
      hasFreeActions(run().scenario),
    ];
    expect(visit.button().variant, walk).toBe('accent');
    await visit.click();
    expect(
      observe().some((part, index) => part !== before[index]),
      walk,
    ).toBe(true);
    expect(state().actionError, walk).toBeNull();
    if (hadActions)
      expect(state().loadCount !== loadCount, walk).toBe(label.startsWith('New run: '));
    if (state().held) {
      await visit.rest();
      expect(state().held.error, walk).toBeNull();
    }
    if (state().compared) {
      expect(rules, walk).not.toContain(state().compared.title);
      rules.push(state().compared.title);
      pageSession.closeComparison();
    }
  }
};

export const tests: SharedTests = (protocol) => {
  it('answers ten presses of the main button, and replaces no run without saying so', async () => {
    await checkPresses(await visitFreePlay(protocol), 10);
  });

  randomSearch(
    'answers the main button after a request and a crash by hand',
    { count: 1, cost: 20 },
    async (seeds) => {
      for (const seed of seeds) {
        const pick = createRandomPicker(streamKey(seed, protocol.id));
        const visit = await visitFreePlay(protocol, { searchMillis: pick([100, 1_000, 4_000]) });
        await visit.wait(pick([100, 2_000]));
        const request = sendRequestStep(run());
        if (request) performFreePlayStep(pageSession, request);
        await visit.wait(pick([500, 3_000, 10_000]));
        pageSession.intervene({ kind: 'kill', node: pick(serverIds(run().scenario)) });
        await checkPresses(visit, 4);
        visit.leave();
      }
    },
  );
};
