import { afterAll, expect, it, onTestFinished, vi } from 'vitest';
import { loadExperiments, parseStoryActions } from '../../narration/experiments/experiment.ts';
import { isFreePlay } from '../../protocols/free-play.ts';
import { loadProtocol } from '../../protocols/index.ts';
import { REAL_SYSTEMS } from '../../scenario/real-systems.ts';
import { startRouter } from '../routing/address.ts';
import { pageSession } from '../store.ts';
import { fakeBrowser } from '../testing/fake-browser.ts';
import { experimentAddress, realSystemAddress } from './preset-address.ts';

const open = async (link: string) => {
  pageSession.store.setState({ run: null, route: { kind: 'loading' } });
  fakeBrowser(link);
  onTestFinished(startRouter({ loadProtocol, home: { protocol: 'raft', scenario: 'playground' } }));
  await vi.waitUntil(() => pageSession.store.getState().route.kind !== 'loading', { interval: 2 });
  return pageSession.store.getState();
};

afterAll(() => vi.unstubAllGlobals());

it.each(REAL_SYSTEMS)(
  'opens free play with the settings of $name, where a write succeeds',
  async (system) => {
    const { run } = await open(realSystemAddress(system));
    expect(isFreePlay(run.scenario)).toBe(true);
    expect(run.scenario).toMatchObject({ protocol: system.protocol, ...system.settings });
    expect(run.scenario.title).toContain(system.name);
    run.advanceTo(run.nowMicros + 500_000);
    for (const action of parseStoryActions(run, 'c1 put x=1')) run.intervene(action);
    run.advanceTo(run.nowMicros + 1_000_000);
    expect([...run.operations]).toMatchObject([{ outcome: 'ok' }]);
  },
);

it('starts an experiment from its link', async () => {
  const [, experiment] = await loadExperiments(await loadProtocol('raft'));
  const { run } = await open(experimentAddress('raft', experiment.id));
  expect(run.scenario.title).toBe(`Free play: ${experiment.title}`);
});

it.each([
  ['#/raft/free-play?try=nothing', /experiment/],
  ['#/raft/free-play?system=kafka', /Unknown system "kafka"/],
  ['#/none/free-play?system=etcd', /no protocol/],
])('explains why %s does not open', async (link, sentence) => {
  expect((await open(link)).route.problem.sentence).toMatch(sentence);
});
