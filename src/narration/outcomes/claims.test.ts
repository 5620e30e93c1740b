import { expect, test } from 'vitest';
import { compareReplicas } from '../../check/replicas/comparison.ts';
import { loadProtocol } from '../../protocols/index.ts';
import { sendDefaultWrite } from '../../session/actions/instant-requests.ts';
import { checkReplicas } from '../../session/testing/check-claims.ts';
import { openPlayground } from '../../session/testing/open-playground.ts';
import { performExperiment } from '../../session/testing/standard-experiments.ts';
import { currentLeader } from '../cluster/leader.ts';
import { captionOfStop, currentCaptionStop } from '../stops/current-stop.ts';
import { narratedOutcomesOf } from './run-outcomes.ts';

const serversOf = ({ world }) =>
  world.nodeIds.map((id) => world.node(id)).filter(({ kind }) => kind === 'server');

const partitionTexts = async (id: string, change = {}) => {
  const { run } = performExperiment({ ...(await loadProtocol(id)), ...change }, 'partition');
  return narratedOutcomesOf(run)
    .filter(({ isRoutine }) => !isRoutine)
    .map(({ text }) => text)
    .join('\n');
};

test.each([
  ['multi-paxos', /conflict at slot 1[\s\S]*discard x=1 from slot 1\. .* still held a copy/],
  [
    'raft',
    /conflict at index 2: .* x=1\.\n[\s\S]*n\d and n\d discard x=1 from index 2\. The write had never been acknowledged\.\n.*converged: all 5 have x=2 and the same log/,
  ],
  ['pbft', /conflict at sequence number 1[\s\S]*n1 discards x=1 from sequence number 1/],
  [
    'virtual-synchrony',
    /conflict at position 2: .*x=1.*view 2|conflict at position 2: .*view 2.*x=1/,
  ],
  ['casper', /The chains have diverged[\s\S]*n1 discards x=1 from height/],
  [
    'multi-master',
    /concurrent versions of x[\s\S]*n1 discards x=1 in favour of the concurrent x=2\. The write had already been acknowledged/,
  ],
  [
    'paxos',
    /behind, but not in conflict: .* yet to learn the chosen value[\s\S]*agree on the chosen value/,
  ],
])('a partition of %s is told from its own data', async (id, story) => {
  expect(await partitionTexts(id)).toMatch(story);
});

test.each(['raft', 'viewstamped-replication', 'primary-backup'])(
  'a write that %s discards has one stop',
  async (id) => {
    expect((await partitionTexts(id)).match(/^.* discards? .*$/gm)).toHaveLength(1);
  },
);

test.each(['paxos', 'abd'])('replicas of %s that only lag have not diverged', async (id) => {
  expect(await partitionTexts(id)).not.toMatch(/diverged|discard/);
});

test('concurrent versions that are kept as siblings are not discarded', async () => {
  const texts = await partitionTexts('dynamo');
  expect(texts).toMatch(/concurrent versions of x[\s\S]*have the versions x=\d and x=\d/);
  expect(texts).not.toMatch(/discard/);
});

test('a protocol that does not say how replicas compare is told only what its values show', async () => {
  const texts = await partitionTexts('raft', { replicaData: undefined });
  expect(texts).toMatch(/show different values[\s\S]*show the same values: all 5 have x=2/);
  expect(texts).not.toMatch(/diverged|converged|behind|conflict at/);
});

test('followers with the whole log are behind until they learn of the commit', async () => {
  const { run } = performExperiment(await loadProtocol('raft'), 'write');
  const commit = narratedOutcomesOf(run).findLast(({ kind }) => kind === 'committed');
  run.seekTo(commit.atMicros + 15_000);
  const { claim, statuses } = compareReplicas(run.protocol, serversOf(run));
  expect(claim).toMatchObject({ kind: 'behind', lacks: 'commit' });
  expect(statuses.get(commit.node)).toBe('current');
});

test('the independent check rejects a claim that is not true', async () => {
  for (const id of ['raft', 'multi-master', 'paxos']) {
    const { run, pausesMicros } = performExperiment(await loadProtocol(id), 'partition');
    const claimAt = (micros: number) => {
      run.seekTo(micros);
      return compareReplicas(run.protocol, serversOf(run)).claim;
    };
    const equal = claimAt(pausesMicros[2]);
    const different = claimAt(pausesMicros[1]);
    expect(() => checkReplicas(run, equal)).toThrow();
    run.seekTo(pausesMicros[2]);
    expect(() => checkReplicas(run, different)).toThrow();
  }
});

test.each(['raft', 'primary-backup', 'multi-paxos', 'zab', 'viewstamped-replication'])(
  'an election in %s carries its full meter',
  async (id) => {
    const { run } = performExperiment(await loadProtocol(id), 'crash');
    const { node, proof } = narratedOutcomesOf(run).findLast(({ kind }) => kind === 'elected');
    const [{ have, needed }] = proof.meters;
    expect(have).toHaveLength(needed);
    expect(proof.messages.map(({ from }) => from).sort()).toEqual(
      have.filter((each) => each !== node).sort(),
    );
  },
);

test('a caption is withdrawn once it is false', async () => {
  const { session, run, next } = await openPlayground('raft');
  sendDefaultWrite(undefined, session);
  for (let stops = 0; stops < 8 && currentCaptionStop(run()).kind !== 'converged'; stops++) next();
  const outcome = currentCaptionStop(run());
  expect(captionOfStop(outcome, run())).toMatch(/converged: all 5 have x=\d/);
  run().advanceTo(run().nowMicros + 3_000_000);
  expect(captionOfStop(outcome, run())).toMatch(/^Earlier, at 1\.612 s: /);
});

test('play does not stand still at an outcome, at any kind of speed', async () => {
  const framesAtElection = async (hasConstantSpeed: boolean) => {
    const { session, run } = await openPlayground('raft');
    session.store.setState({ hasConstantSpeed });
    session.intervene({ kind: 'kill', node: currentLeader(run()).id });
    const endMicros = run().nowMicros + 400_000;
    session.playback.player.send({ type: 'play' });
    const times: number[] = [];
    while (run().nowMicros < endMicros) {
      session.frame(50);
      times.push(run().nowMicros);
    }
    const { atMicros } = narratedOutcomesOf(run()).findLast(({ kind }) => kind === 'elected');
    return times.filter((micros) => micros === atMicros).length;
  };
  expect(await framesAtElection(false)).toBeLessThan(2);
  expect(await framesAtElection(true)).toBeLessThan(2);
});
