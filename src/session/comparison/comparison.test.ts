import { describe, expect, it } from 'vitest';
import { loadProtocol } from '../../protocols/index.ts';
import { raft } from '../../protocols/raft/index.ts';
import { storyRun } from '../../protocols/testing/scenario-runs.ts';
import { comparisonLink } from '../../scenario/links/comparison-link.ts';
import { decodeLink } from '../../scenario/links/link.ts';
import { withRuleExplained } from './describe-comparison.ts';
import { openComparison } from './open-comparison.ts';
import { alignStops, findDecidingComparisonStep } from './steps.ts';

const stop = (atMicros, text) => ({ atMicros, text });
const align = (syncMicros, ...lists) =>
  alignStops(lists.map((stops) => ({ stops, syncMicros }))).flat();
const texts = (steps) => steps.slice(1).map((step) => step.map(({ text }) => text).join(''));

describe('a comparison’s steps', () => {
  it('advance every run by one phase, and wait for a run with an extra one', () => {
    const steps = align(
      [0],
      [stop(1, 'a'), stop(2, 'x'), stop(3, 'b')],
      [stop(5, 'a'), stop(6, 'b')],
    );
    expect(texts(steps)).toEqual(['aa', 'xa', 'bb']);
  });

  it('show every stop in order, and never cross an action alone, for all small runs', () => {
    const runs = Array.from({ length: 81 }, (_, code) =>
      [...code.toString(3).padStart(4, '0')].flatMap((text, index) =>
        text === '0' ? [] : stop(index + 1, text),
      ),
    );
    const wrong = runs.flatMap((one) =>
      runs.filter((other) => {
        const steps = align([0, 3], one, other);
        const isWhole = [one, other].every((stops, side) => {
          const shown = [...new Set(steps.map((step) => step[side]))].filter((each) =>
            stops.includes(each),
          );
          return stops.every((each, index) => each === shown[index]);
        });
        return !isWhole || steps.some(([a, b]) => a.atMicros < 3 !== b.atMicros < 3);
      }),
    );
    expect(wrong).toEqual([]);
  });

  it('mark the last phase before the result that one run lacks, and not another winner', () => {
    const phase = (atMicros, key, text = key) => ({ atMicros, key, text, role: 'phase' });
    const lists = [
      [phase(1, 'harmless'), phase(11, 'commit'), phase(21, 'win', 'n1'), phase(31, 'later')],
      [phase(22, 'win', 'n2')],
    ];
    const rounds = alignStops(lists.map((stops) => ({ stops, syncMicros: [0, 10, 20, 30] })));
    expect(findDecidingComparisonStep(rounds, [21, Number.POSITIVE_INFINITY])[0].text).toBe(
      'commit',
    );
  });
});

describe('two scripts', () => {
  const open = async (id, ...stories) => {
    const protocol = await loadProtocol(id);
    const sides = stories.map((story) => ({
      label: '',
      scenario: storyRun(protocol, `# (ends 2 s)\n${story}`).scenario,
    }));
    return openComparison({ protocol, sides, about: '', untilMicros: 2_000_000 });
  };
  const transaction = (nodes, millis) =>
    `with nodes ${nodes}, latency 10 ms\n${millis} ms c1 transaction a=1 b=2 c=3 d=4 to n1`;

  it('close with their endings, and are described by the action that differs', async () => {
    const { player, summary } = await open(
      'two-phase-commit',
      `${transaction(3, 100)}\n125 ms crash n1`,
      transaction(3, 100),
    );
    expect(player.steps.at(-1).map(({ text }) => /blocked/.test(text))).toEqual([true, false]);
    expect(summary).toContain('Only in the first run: n1 crashes at 0.125 s.');
  });

  it('show the same action together, at other times and sizes', async () => {
    const { player, summary } = await open(
      'two-phase-commit',
      `${transaction(3, 100)}\n125 ms crash n1`,
      `${transaction(4, 300)}\n325 ms crash n1`,
    );
    expect(player.steps.map((step) => step.map(({ atMicros }) => atMicros))).toContainEqual([
      125_000, 325_000,
    ]);
    expect(summary).toContain('has 3 servers, and the second has 4 servers');
  });
});

describe('a comparison of runs', () => {
  const rule = 'raft/up-to-date-check';
  const { scenario } = raft.ruleScenarios().find((each) => each.rule === rule);
  const comparisonWith = (change, label = 'Changed') => ({
    protocol: raft,
    about: 'One run is changed.',
    sides: [
      { label: 'Original', scenario },
      { label, scenario: { ...scenario, ...change } },
    ],
    untilMicros: scenario.untilMicros,
  });
  const withEntry = (intervention) =>
    comparisonWith({
      script: [...scenario.script, { atMicros: scenario.untilMicros, intervention }],
    });

  it('starts in equal states, and Play takes each run to each of its stops', async () => {
    const { player } = await openComparison(comparisonWith({ rulesOff: [rule] }));
    const runs = player.sides.map(({ session }) => session.playback.theRun());
    expect(runs[0].eventCount).toBe(runs[1].eventCount);
    expect(player.difference).toBeGreaterThan(0);
    const shown = [];
    player.store.subscribe(({ index, isMoving }) => {
      if (!isMoving) shown[index - 1] = runs.map(({ nowMicros }) => nowMicros);
    });
    player.toggle();
    while (player.store.getState().isPlaying) player.frame(100);
    expect(shown).toEqual(
      player.steps.slice(1).map((step) => step.map(({ atMicros }) => atMicros)),
    );
    expect(player.steps.at(-1).map(({ text }) => text.includes('violated'))).toEqual([false, true]);
  });

  it('does not repeat a time that its introduction gives', async () => {
    const comparison = withEntry({ kind: 'heal' });
    const about = (await openComparison(comparison)).summary.replace(
      'The runs part',
      'The network heals',
    );
    expect((await openComparison({ ...comparison, about })).summary).toBe('');
  });

  it('parts at an extra final event, and never from itself', async () => {
    expect((await openComparison(withEntry({ kind: 'heal' }))).summary).toMatch(/^The runs part/);
    expect((await openComparison(comparisonWith({}))).summary).toMatch(/^Both runs are the same/);
  });

  it('explains a link’s rule only if the runs differ in nothing else', () => {
    const [rule, second] = raft.rules;
    const explain = (changes) => withRuleExplained({ ...comparisonWith(changes), about: '' });
    expect(explain({ rulesOff: [rule.id] })).toMatchObject({
      title: rule.title,
      about: rule.claim,
    });
    expect(explain({ rulesOff: [rule.id, second.id] }).about).toBe('');
    expect(explain({ rulesOff: [rule.id], nodes: 7 }).about).toBe('');
  });

  it('says why a run cannot start', async () => {
    expect(await openComparison(comparisonWith({ nodes: 0 }))).toEqual({
      player: null,
      summary: expect.stringContaining('cannot be played'),
    });
  });

  it('has a link with both runs, however long a label is', () => {
    const { tree } = decodeLink(
      comparisonLink(comparisonWith({ seed: 9 }, 'Without it '.repeat(30))).hash,
    );
    expect(tree.branches.map((each) => each.scenario.seed)).toEqual([scenario.seed, 9]);
  });
});
