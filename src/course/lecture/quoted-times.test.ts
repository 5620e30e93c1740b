import { expect, it } from 'vitest';
import { setUpExperiment } from '../../narration/experiments/set-up.ts';
import { loadExperiments, parseStoryActions } from '../../narration/setup.ts';
import { loadProtocol } from '../../protocols/index.ts';
import { seconds } from '../../sim/data/time.ts';
import { Run } from '../../sim/run/run.ts';
import { roundTripMicros, WORLD_REGIONS } from '../../sim/scenario/world-regions.ts';
import { PROBLEMS } from '../design/problems.ts';
import { loadItem } from '../load-course.ts';
import lecture from './texts/choosing-a-design.txt?raw';

/** Plays one of the lecture's experiments with all its turns and then any further actions. Returns its requests. */
const play = async (protocolId, experimentId, parameters = {}, ...actions) => {
  expect(lecture).toContain(`- ${protocolId}/free-play?try=${experimentId}`);
  const protocol = await loadProtocol(protocolId);
  const experiment = (await loadExperiments(protocol)).find(({ id }) => id === experimentId);
  const run = setUpExperiment(protocol, { ...experiment, parameters });
  run.advanceTo(run.nowMicros + seconds(0.5));
  for (const action of [...(experiment.turns ?? []).map((turn) => turn.action), ...actions]) {
    for (const each of parseStoryActions(run, action)) run.intervene(each);
    do run.advanceTo(run.nowMicros + seconds(2));
    while (run.operations.some(({ outcome }) => outcome === 'open'));
  }
  return run.operations;
};

const formatLatency = ({ completedAtMicros, invokedAtMicros }) =>
  `${Math.round((completedAtMicros - invokedAtMicros) / 1_000)} ms`;

const formatRoundTrip = (from, to) =>
  `${roundTripMicros(from.toLowerCase(), to.toLowerCase()) / 1_000} ms`;

const expectRow = (...cells) => expect(lecture).toContain(`| ${cells.join(' | ')} |`);

it('quotes the round trip from Virginia to the nearest region', () => {
  const others = WORLD_REGIONS.filter((region) => region !== 'virginia');
  const nearest = `${Math.min(...others.map((to) => roundTripMicros('virginia', to))) / 1_000} ms`;
  expect(lecture).toContain(`The nearest on this map is a round trip of ${nearest} away`);
  expect(lecture).toContain(`waits for one round trip of ${nearest}`);
});

it('states the time limit of each design problem', () => {
  const ids = [...lecture.matchAll(/^- design\/(\S+)/gm)].map(([, id]) => id);
  expect(ids).toHaveLength(2);
  for (const { requirements, title } of PROBLEMS.filter(({ id }) => ids.includes(id))) {
    const { limitMillis } = requirements.find(({ kind }) => kind === 'time');
    expect(lecture).toMatch(
      new RegExp(`Problem \\d: ${title}\n\`{3}slide[^\`]+may take at most ${limitMillis} ms`),
    );
  }
});

it.each([
  ['No backup', 'none'],
  ['A majority', 'majority'],
  ['All backups', 'all'],
])('quotes the cost and the result of waiting for: %s', async (label, acknowledge) => {
  const [write, later, read] = await play(
    'primary-backup',
    'wait-for-none-a-majority-or-all',
    { acknowledge },
    'c2 get x',
  );
  expect(read.outcome).toBe('ok');
  expectRow(
    label,
    formatLatency(write),
    read.result.value === 'tea' ? 'Survives' : 'Is lost',
    later.outcome === 'ok' ? 'Succeeds' : 'Is blocked',
  );
});

it('quotes the latency of the write whose diagram it shows', async () => {
  const [, link] = /^- (\S+tab=wait:c1-1)/m.exec(lecture);
  const { protocol, scenario } = (await loadItem({ link: `#/${link}`, title: 'A write' })).story;
  const run = Run.start(protocol, scenario);
  run.advanceTo(scenario.script.at(-1).atMicros + seconds(1));
  expect(lecture).toContain(`c1 waited ${formatLatency(run.operations[0])}.`);
  expect(lecture).toContain(`a round trip of ${formatRoundTrip('Virginia', 'Dublin')}`);
});

it('quotes the latency before and after a failover', async () => {
  const [before, , after] = await play('raft', 'fail-over-around-the-world');
  expect(lecture).toContain(`from ${formatLatency(before)} to ${formatLatency(after)}`);
});

it.each([
  ['3 + 2', 'lose-one-of-two-regions'],
  ['2 + 2 + 1', 'lose-one-of-three-regions'],
])('quotes the cost and the result of the placement %s', async (label, id) => {
  const [write, later] = await play('raft', id);
  const result = later.outcome === 'ok' ? 'Writes continue' : 'Writes stop';
  expectRow(label, formatLatency(write), result);
});

it.each([
  ['Without sync', false],
  ['With sync', true],
])('quotes the cost and the result of a read: %s', async (label, syncBeforeRead) => {
  const [, read] = await play('zab', 'read-in-tokyo', { syncBeforeRead });
  expectRow(label, formatLatency(read), read.result.value === 'tea' ? 'Fresh' : 'Stale');
});

it('shows the wait in every question about distances', () => {
  const links = lecture.match(/^- \S+\?try=\S+/gm);
  expect(links).toHaveLength(5);
  for (const link of links) expect(link).toContain('&tab=wait:');
});
