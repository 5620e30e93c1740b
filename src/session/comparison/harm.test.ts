import { beforeAll, describe, expect, it } from 'vitest';
import { compareSafeguard } from '../../hunt/safeguards/compare.ts';
import { listSafeguards } from '../../hunt/safeguards/search.ts';
import { loadNarrator } from '../../narration/index.ts';
import { loadProtocol } from '../../protocols/index.ts';
import { decodeLink } from '../../scenario/links/link.ts';
import { readPairedView } from '../../scenario/links/paired-view.ts';
import type { RunComparison } from '../state.ts';
import { walkExperiment } from '../testing/walks.ts';
import { type OpenedComparison, openComparison, withStepDetailLevel } from './open-comparison.ts';
import { linkToComparison } from './page-comparison.ts';
import { planComparison } from './plan-comparison.ts';
import { shownComparisonStepOf } from './shown-stop.ts';

const compareExperiment = async (id, rule, experimentId) => {
  const protocol = await loadProtocol(id);
  const { experiments } = await loadNarrator(protocol);
  const experiment = experiments.find((each) => each.id.startsWith(experimentId));
  const { nowMicros, scenario } = (await walkExperiment(protocol, experiment, () => {})).run();
  const found = await listSafeguards(protocol, scenario, nowMicros);
  const safeguard = found.find((each) => each.rule === `${id}/${rule}`);
  return { ...compareSafeguard(protocol, scenario, safeguard), view: { detail: 'main' } };
};

const open = (comparison) =>
  openComparison(comparison, undefined, {
    offersFollowUp: true,
    // A worker's plan must be plain data.
    planElsewhere: async (request) =>
      structuredClone(await planComparison(comparison.protocol, request)),
  });
const textsOf = (step) => step.map(({ text }) => text);

describe('a run beside the same run without a rule', () => {
  it('stops at a choice that both runs face, and keeps the other steps for the menu', async () => {
    const opened = await open(
      await compareExperiment('paxos', 'keep-promise', 'propose-two-values'),
    );
    const { followUp, steps } = opened.player;
    expect(steps.slice(1).map(textsOf)).toEqual([
      [expect.stringMatching(/^n5 rejects PREPARE 2/), 'n5 promises ballot 2 to n2.'],
      [
        expect.stringMatching(/“Agreement” holds\.$/),
        expect.stringMatching(/^Two values .* violates “Agreement”\.$/),
      ],
    ]);
    expect(followUp).toBeUndefined();
    const all = withStepDetailLevel(opened, 'all').player.steps;
    expect(all.length).toBeGreaterThan(steps.length);
    expect(all).toEqual(expect.arrayContaining(steps));
  });

  it('shows both runs at one instant if two servers compete for a role', async () => {
    const { player } = await open(
      await compareExperiment('mutual-exclusion', 'defer-reply', 'request-the-lock'),
    );
    const [safe, harm] = player.steps.at(-1);
    expect(safe.atMicros).toBe(harm.atMicros);
    expect(safe.text).toMatch(/^At the same moment, only n2 /);
  });

  it('says that a coordinator aborts on the vote that the other run ignores', async () => {
    const protocol = await loadProtocol('two-phase-commit');
    const { rule, scenario } = protocol.ruleScenarios().find((each) => /unanim/.test(each.rule));
    const safeguard = {
      rule,
      offFromMicros: 1,
      actionMicros: scenario.untilMicros,
      untilMicros: scenario.untilMicros,
    };
    const { player } = await open({
      ...compareSafeguard(protocol, scenario, safeguard),
      view: { detail: 'main' },
    });
    expect(player.steps[player.difference][0].text).toMatch(/abort/i);
  });
});

describe('the actions that bring a harm to a client', () => {
  let comparison: RunComparison;
  let opened: OpenedComparison;
  beforeAll(async () => {
    comparison = await compareExperiment('primary-backup', 'wait-for-backups', 'write-on-both');
    opened = await open(comparison);
  });

  const openAsSlide = ({ hash }) => {
    const { position, tree } = decodeLink(hash);
    expect(position.atMicros).toBe(comparison.untilMicros);
    const sides = tree.branches.map(({ name, scenario }) => ({ label: name, scenario }));
    return openComparison({ ...comparison, sides, view: readPairedView(hash) });
  };

  it('are offered where Play rests, and their result is told once it can be seen', () => {
    const { player } = withStepDetailLevel(opened, 'main');
    const state = player.store.getState;
    player.play();
    while (state().isPlaying) player.frame(100);
    expect(player.offerAt(state())).toBe('Heal the network');
    player.next();
    expect(shownComparisonStepOf(player, state())[1].text).toBe('In both runs: Heal the network…');
    while (state().isMoving) player.frame(100);
    expect(textsOf(shownComparisonStepOf(player, state()))).toEqual([
      expect.stringContaining('c1 was never told that x=1 was saved'),
      expect.stringContaining('but the cluster has lost it'),
    ]);
  });

  it('are in a slide only if its author took them, and are then an ordinary step', async () => {
    const own = withStepDetailLevel(opened, 'main');
    const { steps } = own.player;
    own.player.jumpTo(1);
    const before = await openAsSlide(linkToComparison(comparison, own, 'moment'));
    expect(before.player.steps.map(textsOf)).toEqual(steps.slice(0, -1).map(textsOf));
    expect(before.player.store.getState().index).toBe(1);
    own.player.jumpTo(steps.length);
    const { player } = await openAsSlide(linkToComparison(comparison, own, 'start'));
    expect(player.steps.map(textsOf)).toEqual(steps.map(textsOf));
    player.jumpTo(steps.length - 2);
    expect(player.offerAt(player.store.getState())).toBeUndefined();
  });
});

it('ignores damaged parameters in a link to two runs', () => {
  expect(readPairedView('#/raft/b/2/x?t=1&view=paired&steps=some&then=-1&at=1,x')).toEqual({});
});
