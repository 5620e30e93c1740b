import { expect, it } from 'vitest';
import { freePlayOf, isFreePlay } from '../../protocols/free-play.ts';
import { loadProtocol } from '../../protocols/index.ts';
import { formatScenario } from '../../scenario/files/file.ts';
import { fileVocabulary, readScenarioFile } from '../../scenario/files/read-file.ts';
import { applyDifference, differenceBetween } from '../../scenario/links/difference.ts';
import { encodeLink } from '../../scenario/links/encode-link.ts';
import { decodeLink } from '../../scenario/links/link.ts';
import { parseScenario } from '../../scenario/schema/schema.ts';
import { Run } from '../../sim/run/run.ts';
import { withoutOrigin } from '../../sim/scenario/origin.ts';
import { printStory, storyOfScenario } from '../../story/print-story.ts';
import { findExperiment, loadExperiments } from './experiment.ts';
import { setUpExperiment } from './set-up.ts';

const raft = await loadProtocol('raft');
const base = parseScenario(freePlayOf(raft).scenario).scenario;
const released = withoutOrigin(base);

it.each([
  ['Free play', {}],
  ['Free play (etcd): Crash the leader', { system: 'etcd', experiment: 'crash-the-leader' }],
  ['Free play (Redis with Sentinel)', { system: 'redis' }],
  ['Free play (MySQL Cluster)', { system: 'mysql-cluster' }],
  ['Free play: What if the leader crashes?', { question: 'crash.nothing.the_leader' }],
  [
    'Free play: What if a follower crashes and restarts, and a read follows?',
    { question: 'restart.read.a_follower' },
  ],
  ['Free playing', undefined],
])('reads the IDs in “%s”, from a whole scenario and from a difference', (title, ids) => {
  const old = { ...released, title };
  expect(parseScenario(old).scenario.freePlay).toEqual(ids);
  expect(applyDifference(base, differenceBetween(released, old)).scenario.freePlay).toEqual(ids);
});

it.each([
  {},
  { system: 'etcd', experiment: 'crash-the-leader' },
  { question: 'crash.read.the_leader' },
])('keeps renamed free play with %j in links and files', async (freePlay) => {
  const scenario = { ...base, title: 'Lecture 7', freePlay };
  expect(isFreePlay(scenario)).toBe(true);
  const { hash } = encodeLink({ scenario, atMicros: 0, eventCount: null }, []);
  expect(hash).toMatch(/^#\/raft\/s\//);
  expect(decodeLink(hash).scenario).toEqual(scenario);
  expect(applyDifference(base, differenceBetween(base, scenario)).scenario).toEqual(scenario);
  for (const text of [
    formatScenario(scenario),
    printStory(storyOfScenario(scenario), fileVocabulary(raft)),
  ])
    expect((await readScenarioFile(text, loadProtocol)).scenario.freePlay).toEqual(freePlay);
});

it.each(['Write on both sides of a partition', 'Write on each side of a partition'])(
  'finds a reworded experiment from the old title “%s”',
  async (title) => {
    const experiments = (await loadExperiments(raft)).map((each) => ({
      ...each,
      title: 'Other words',
    }));
    const old = {
      ...withoutOrigin(setUpExperiment(raft, experiments[1]).scenario),
      title: `Free play: ${title}`,
    };
    const run = Run.start(raft, parseScenario(old).scenario);
    expect(findExperiment(run, experiments).experiment.id).toBe(experiments[1].id);
  },
);
