import type { Page } from '@playwright/test';
import { storedCopiesAt } from '../src/narration/cluster/copies.ts';
import { narratedOutcomesOf } from '../src/narration/outcomes/run-outcomes.ts';
import { loadProtocol, protocols } from '../src/protocols/index.ts';
import { encodeLink } from '../src/scenario/links/encode-link.ts';
import {
  performExperiment,
  STANDARD_EXPERIMENTS,
} from '../src/session/testing/standard-experiments.ts';
import { isServerId } from '../src/sim/data/identifiers.ts';
import { isSoak } from '../src/sim/testing/soak.ts';
import { openWithServers, writeTwentyTimes } from '../src/stage/testing/twenty-writes.ts';
import { nodeOf, openLink, stageOf } from './cluster.ts';
import { expect, test } from './fixtures.ts';

/** A laptop, a phone, a course's frame, and a projector in Present. */
const SIZES = [
  { width: 1440, height: 900 },
  { width: 390, height: 664 },
  { width: 714, height: 666 },
  { width: 1024, height: 768 },
];

/** Returns links to a write's first outcome, and to the last moments of the crash and the partition. */
const linksOf = async (id: string) => {
  const protocol = await loadProtocol(id);
  return STANDARD_EXPERIMENTS.map((experiment) => {
    const { run, pausesMicros } = performExperiment(protocol, experiment);
    const outcomes = narratedOutcomesOf(run);
    const outcome = outcomes.findLast(({ proof }) => proof) ?? outcomes.at(-1);
    const atMicros = experiment === 'write' ? (outcome?.atMicros ?? 0) : pausesMicros[1] - 1_000;
    const { revision } = protocol;
    const link = encodeLink({ scenario: run.scenario, atMicros, eventCount: null, revision }, []);
    if (link.kind !== 'link') throw new Error(`The ${experiment} of ${id} has no link.`);
    return { experiment, hash: link.hash };
  });
};

/** Lists the labels on the stage that cover each other or leave it, as they are drawn. */
const labelFaults = (page: Page): Promise<string[]> =>
  stageOf(page).evaluate(async (svg) => {
    for (let frame = 0; frame < 3; frame++) await new Promise(requestAnimationFrame);
    const stage = svg.getBoundingClientRect();
    const labels = [...svg.querySelectorAll('text')]
      .filter((text) => text.checkVisibility({ opacityProperty: true, visibilityProperty: true }))
      .map((text) => {
        const { left, right, top, bottom, height } = text.getBoundingClientRect();
        // A line's box is taller than its letters.
        const ink = { left, right, top: top + height / 4, bottom: bottom - height / 5 };
        const card = text.closest('[data-quorum], [data-label], [data-tagged], g[data-state]');
        const box =
          (
            card?.querySelector('[data-chip]') ?? card?.querySelector('rect')
          )?.getBoundingClientRect() ?? ink;
        return { name: `“${text.textContent}”`, owner: card ?? text, box };
      })
      .filter(({ box }) => box.right > box.left);
    const SLACK = 1.5;
    return labels.flatMap(({ name, owner, box }, index) => [
      ...(box.left < stage.left - SLACK ||
      box.right > stage.right + SLACK ||
      box.top < stage.top - SLACK ||
      box.bottom > stage.bottom + SLACK
        ? [`${name} leaves the stage`]
        : []),
      ...labels
        .slice(0, index)
        .filter(
          (other) =>
            other.owner !== owner &&
            Math.min(box.right, other.box.right) - Math.max(box.left, other.box.left) > SLACK &&
            Math.min(box.bottom, other.box.bottom) - Math.max(box.top, other.box.top) > SLACK,
        )
        .map((other) => `${name} covers ${other.name}`),
    ]);
  });

test.use({ reducedMotion: 'reduce' });

/** These differ in layout, meters and labels. `soak` tests every protocol. */
const VARIED = [
  'raft',
  'paxos',
  'two-phase-commit',
  'dynamo',
  'pbft',
  'gossip',
  'spanner',
  'chain-replication',
];

for (const id of isSoak ? protocols.map((each) => each.id) : VARIED)
  test(`no label covers another in the standard experiments of ${id}`, async ({ page }) => {
    for (const { experiment, hash } of await linksOf(id)) {
      await page.setViewportSize(SIZES[0]);
      await openLink(page, hash);
      await expect(stageOf(page).locator('[data-playing]').first()).toBeAttached();
      for (const size of SIZES) {
        await page.setViewportSize(size);
        if (size.width === 1024) await page.keyboard.press('p');
        await expect.poll(() => labelFaults(page), `${experiment} at ${size.width}`).toEqual([]);
      }
      await page.keyboard.press('p');
    }
  });

for (const id of isSoak ? VARIED : ['raft', 'dynamo'])
  test(`the chips of ${id} are drawn and cover nothing after twenty writes`, {
    tag: '@gate',
  }, async ({ page }) => {
    const protocol = await loadProtocol(id);
    for (const run of [3, 5, 7].flatMap((nodes) => openWithServers(protocol, nodes) ?? [])) {
      writeTwentyTimes(run);
      const { scenario, nowMicros: atMicros } = run;
      const link = encodeLink(
        { scenario, atMicros, eventCount: null, revision: protocol.revision },
        [],
      );
      if (link.kind !== 'link') throw new Error(`The writes of ${id} have no link.`);
      await openLink(page, link.hash);
      await expect(stageOf(page).locator('[data-node^="n"]')).toHaveCount(scenario.nodes);
      await expect(stageOf(page).locator('[data-playing]').first()).toBeAttached();
      const holders = run.world.nodeIds.filter(
        (node) => isServerId(node) && storedCopiesAt(run, node).copies.length > 0,
      );
      expect(holders.length).toBeGreaterThan(0);
      for (const size of SIZES.slice(0, 2)) {
        await page.setViewportSize(size);
        // Seven rows on a phone have one slot each, so a server that lacks the last write shows its count.
        const isTight = scenario.nodes === 7 && size === SIZES[1];
        const data = isTight ? '[data-value], [data-state="folded"]' : '[data-value]';
        await expect(stageOf(page).locator('[data-value]').last()).toBeInViewport();
        for (const node of holders)
          await expect(nodeOf(page, node).locator(data).last()).toBeInViewport();
        await expect
          .poll(() => labelFaults(page), `${scenario.nodes} at ${size.width}`)
          .toEqual([]);
      }
    }
  });
