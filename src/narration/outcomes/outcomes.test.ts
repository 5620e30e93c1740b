import { expect, test } from 'vitest';
import { sendDefaultRead, sendDefaultWrite } from '../../session/actions/instant-requests.ts';
import { openPlayground } from '../../session/testing/open-playground.ts';
import { currentLeader } from '../cluster/leader.ts';
import { currentCaptionStop } from '../stops/current-stop.ts';
import { describeEvent } from '../text/events.ts';
import { narratedOutcomesOf } from './run-outcomes.ts';

/** Opens a playground whose only requests are the test's. `follow` presses Next until nothing more happens. */
const openQuiet = async (id: string, untilMicros = 6_000_000) => {
  const { session, next, run, protocol } = await openPlayground(id);
  // Without phases, a run is stepped by outcome.
  session.open(
    { ...protocol, phases: undefined },
    { ...run().scenario, clients: [{}, {}], untilMicros },
    1_000_000,
    { isPausePressed: true },
  );
  while (session.store.getState().pendingSeek !== null) session.frame(16);
  const follow = (most = 8) => {
    const texts: string[] = [];
    for (let before = -1; texts.length < most && run().nowMicros > before; ) {
      before = run().nowMicros;
      texts.push(next().text);
    }
    return texts.join('\n');
  };
  const at = (server) => ({ client: null, server });
  return { session, run, follow, at, caption: () => currentCaptionStop(run())?.text };
};

test('a crash says what the cluster can still do, and Next goes to the election', async () => {
  const { session, run, follow, caption } = await openQuiet('raft');
  const { id } = currentLeader(run());
  session.intervene({ kind: 'kill', node: id });
  expect(caption()).toBe(
    `${id}, the leader, crashes. With 4 of 5 servers, the cluster can elect and commit.`,
  );
  const texts = follow(3);
  expect(texts).toMatch(/starts an election.*\n.*wins term 2/);
  expect(texts).not.toMatch(/lost/);
});

test('a write to an isolated leader waits, the replicas diverge, and a heal makes them converge', async () => {
  const { session, run, follow, at, caption } = await openQuiet('raft');
  const { id } = currentLeader(run());
  session.intervene({ kind: 'partition', groups: [[id]] });
  expect(caption()).toContain(`the side with ${id} cannot elect or commit`);
  follow(2);
  sendDefaultWrite(at(id), session);
  expect(follow(3)).toMatch(/has had no reply to its request to write x=1\. .*cut/);
  sendDefaultWrite(at(currentLeader(run()).id), session);
  follow(4);
  const texts = narratedOutcomesOf(run())
    .map(({ text }) => text)
    .join('\n');
  expect(texts).toMatch(new RegExp(`conflict at index 2: .* have no-op, while ${id} has x=1`));
  session.intervene({ kind: 'heal' });
  expect(follow(6)).toMatch(/converged: all 5 have x=/);
});

test('a cluster without a quorum says that it is blocked, and why', async () => {
  const { session, run, follow } = await openQuiet('raft');
  const { id } = currentLeader(run());
  const others = ['n1', 'n2', 'n3', 'n4', 'n5'].filter((each) => each !== id);
  for (const node of [id, ...others.slice(0, 2)]) session.intervene({ kind: 'kill', node });
  expect(follow(3)).toMatch(/The cluster is blocked: it cannot elect or commit\. .* down/);
});

test('final losses merge into one sentence, and a read that misses the write is called stale', async () => {
  const { session, follow, at } = await openQuiet('send-to-all');
  session.intervene({ kind: 'partition', groups: [['n1']] });
  sendDefaultWrite(at('n1'), session);
  expect(follow().match(/.*are lost.*/g)).toEqual([
    expect.stringMatching(/2 messages .*from n1 to n. and n. are lost, and will not be sent again/),
  ]);
  sendDefaultRead(at('n2'), session);
  expect(follow()).toMatch(
    /reads no value for x from n2\. This is a stale read: the write x=1 had/,
  );
});

test('an action in the past discards the outcomes that followed', async () => {
  const { session, run, follow } = await openQuiet('raft');
  session.intervene({ kind: 'kill', node: currentLeader(run()).id });
  follow(2);
  session.seekTo(900_000);
  session.intervene({ kind: 'heal' });
  follow();
  expect(narratedOutcomesOf(run()).filter(({ kind }) => kind === 'fault')).toEqual([]);
});

test('outcomes far into a long run know the faults from before the events that were read', async () => {
  const { session, run, caption } = await openQuiet('raft', 120_000_000);
  const { id } = currentLeader(run());
  const [first, second] = ['n1', 'n2', 'n3'].filter((each) => each !== id);
  session.intervene({ kind: 'kill', node: first });
  run().advanceTo(100_000_000);
  expect(run().eventCount).toBeGreaterThan(12_000);
  session.intervene({ kind: 'kill', node: second });
  expect(caption()).toContain('With 3 of 5 servers');
});

test('in a long run, a jump of a few thousand events keeps the outcomes of an action, and of the start', async () => {
  const { session, run } = await openQuiet('raft', 200_000_000);
  const labels = () => narratedOutcomesOf(run()).map(({ label }) => label);
  const opening = narratedOutcomesOf(run());
  run().advanceTo(100_000_000);
  const { id } = currentLeader(run());
  session.intervene({ kind: 'kill', node: id });
  expect(labels()).toContain(`crash ${id}`);
  const { eventCount } = run();
  run().advanceTo(150_000_000);
  expect(run().eventCount - eventCount).toBeGreaterThan(4_000);
  expect(labels()).toContain(`crash ${id}`);
  run().seekTo(1_000_000);
  expect(narratedOutcomesOf(run())).toBe(opening);
});

test('scripted events are not attributed to the user', async () => {
  const { session, run, protocol } = await openPlayground('nakamoto');
  const story = protocol.scenarios.find(({ id }) => id === 'first-visit').scenario;
  session.open(protocol, story, 0, { isPausePressed: true });
  run().advanceTo(story.untilMicros);
  const text = [...run().records].map((record) => describeEvent(protocol, record).text).join(' ');
  expect(text).toContain('timer is triggered');
  expect(text).not.toMatch(/\byour?\b/i);
});
