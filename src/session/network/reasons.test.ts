import { expect, it } from 'vitest';
import { groupByUserAction } from '../../narration/cluster/gestures.ts';
import { listRunStops, loadNarrator, narratedOutcomesOf } from '../../narration/index.ts';
import { headlineOf } from '../../narration/results.ts';
import { loadProtocol } from '../../protocols/index.ts';
import { readRunnableFile } from '../../scenario/files/read-file.ts';
import { seconds } from '../../sim/data/time.ts';
import { Run } from '../../sim/run/run.ts';
import { wholeHistoryOf } from '../history/run-history.ts';
import { degradeNetwork } from '../testing/degradations.ts';
import { canHeal, healActionsOf } from './link-faults.ts';

const RAFT = 'raft\nwith seed 42, c1 prefers n1, c2 prefers n3, timeout 150 ms';

const captionsOf = async (setup: string, script: string): Promise<readonly string[]> => {
  const story = `# A bad network (ends 20 s)\non ${setup}\nwith free-play\n${script}`;
  const { protocol, scenario } = await readRunnableFile(story, loadProtocol);
  await loadNarrator(protocol);
  const run = Run.start(protocol, scenario);
  run.advanceTo(seconds(20));
  return listRunStops(run).map(headlineOf);
};

it.each([
  [
    'the broken assumption',
    'byzantine-generals\nwith seed 42, nodes 4',
    '1.1 s link servers extra-delay 200 ms, c1 put plan=attack to n1',
    'against your order “attack”. Byzantine generals assumes bounded message delay, but messages can outlast its timeouts.',
  ],
  [
    'a failed request and the outlasted timeout',
    RAFT,
    '1.5 s link servers extra-delay 200 ms\n8.023284 s c1 put x=1 to n1',
    'the client has given up. “Minimum election timeout” is 150 ms, but a round trip can take 430 ms on the slow network.',
  ],
  [
    'the timeout that one link outlasts',
    'kafka',
    '1 s link n1<>n3 latency 310 ms, c1 put x=1',
    'a round trip can take 622 ms on the slow link between n1 and n3.',
  ],
  [
    'a round trip that is slow in one direction',
    'two-phase-commit\nwith nodes 5, latency 10 ms',
    '1 s link n1>n3 latency 300 ms, c1 transaction a=1 b=2 c=3',
    'a round trip can take 312 ms on the slow link from n1 to n3.',
  ],
  [
    'the lost forward, and no later heartbeat',
    'multi-raft\nwith seed 42, c1 prefers n1, c2 prefers n3',
    '1.5 s link servers loss 0.3\n4.081461 s c1 put b=1 to n1',
    'Earlier, n1’s message “b=1 for G1” to n3 was lost, so the reply took 380 ms.',
  ],
  [
    'all three lost forwards',
    'zookeeper',
    '1 s link servers loss 30%\n3 s c1 put x=1',
    '3 messages from n1, n2 and n3 to n5 (“REQUEST x=1”) and 3 other messages were lost, so the reply took 1.06 s.',
  ],
  [
    'a loss on one link',
    'two-phase-commit\nwith nodes 5',
    '1 s link n1<>n3 loss 50%, c1 transaction a=1 b=2 c=3',
    'Earlier, n1’s message “PREPARE c=3” to n3 was lost, so n1 timed out.',
  ],
  [
    'losses that no timeout notices',
    'plumtree\nwith nodes 9',
    '1 ms link servers loss 0.3\n1.002 ms c1 broadcast(value) 1 to n1',
    'is missing at n4, n5, n7, n8 and n9. The lossy network lost 4 of 7 messages (“GOSSIP 1”), including',
  ],
  [
    'a fault that nothing has met yet',
    'two-phase-commit',
    '1 s link n2>* *>n2 loss 30%',
    'So far, no new message has used n2’s lossy links.',
  ],
  [
    'an idle cluster’s condition, and that nothing has met the fault',
    'two-phase-commit',
    '1 s link servers extra-delay 150 ms',
    'No transaction is in doubt, and no key is locked. So far, no new message has used the slow network.',
  ],
  [
    'a flapping member',
    'swim',
    '1 s link n2<>n1 n2<>n3 n2<>n4 n2<>n5 loss 50%',
    'members keep being suspected',
  ],
])('ends on %s', async (_, setup, script, ending) => {
  expect((await captionsOf(setup, script)).at(-1)).toContain(ending);
});

it('compares a slowed reply with that on a healthy network', async () => {
  const setup = 'two-phase-commit\nwith nodes 5, latency 10 ms, disks 1 ms';
  const captions = await captionsOf(
    setup,
    '1 s link n1<>n3 latency 40 ms, c1 transaction a=1 b=2 c=3',
  );
  expect(captions.at(-1)).toContain(
    'The reply took 102 ms instead of 42 ms, because it waited for 2 late messages',
  );
});

it('names the server that timed out although the request succeeded', async () => {
  const script = '1 s link n2>n1 latency 300 ms, c1 transaction a=1 d=1 to n1';
  expect((await captionsOf('paxos-commit\nwith nodes 5', script)).at(-1)).toMatch(
    /210 ms, and a timeout expired at n1 meanwhile: “Reply timeout”/,
  );
});

it('credits no other messages for a reply that needed none', async () => {
  const script = '1.4 s link n2<>n4 loss 70%, c1 members to n1';
  expect((await captionsOf('swim', script)).at(-1)).toContain(
    'lost the only message (“PING”), but the reply waited for no other server.',
  );
});

it('does not blame a slow link for what a crash has done', async () => {
  const script = '1 s link n1<>n2 latency 300 ms, crash n3, c1 transaction a=1 b=2 c=3';
  expect((await captionsOf('two-phase-commit\nwith nodes 5', script)).at(-1)).not.toMatch(
    /slow link|delayed/,
  );
});

it('tells a late first election before it counts the others', async () => {
  expect((await captionsOf(RAFT, '1.5 s link servers extra-delay 150 ms')).at(-2)).toMatch(
    /^After [\d.]+ s, a timeout expired and n\d took over\. Since then, 1 election/,
  );
});

it('says what a plain heal leaves', async () => {
  const captions = await captionsOf(
    'two-phase-commit',
    '1 s link servers loss 30%\n2 s heal\n3 s heal fully',
  );
  expect(captions.filter((each) => each.includes('heal'))).toEqual([
    'Any cut links heal, but not the lossy network (30% lost).',
    'The network heals. All servers are running and connected.',
  ]);
});

it.each([
  ['dynamo', 'how-stale'],
  ['paxos', 'walk-through'],
])('tells one Heal in %s/%s as one action, also in a copy', async (id, story) => {
  const protocol = await loadProtocol(id);
  const atMicros = 90_001;
  const run = Run.start(protocol, protocol.scenarios.find((each) => each.id === story).scenario);
  run.advanceTo(atMicros - 1);
  const links = () => run.world.nodeIds.map((to) => run.world.linkSettings('n1', to));
  const before = links();
  run.intervene(degradeNetwork({ loss: 0.3 }));
  run.advanceTo(atMicros);
  for (const action of healActionsOf(run)) run.intervene(action);
  expect(links()).toEqual(before);
  for (const each of [run, Run.start(protocol, JSON.parse(JSON.stringify(run.scenario)))]) {
    each.advanceTo(atMicros + 1);
    const entries = each.scenario.script.filter((entry) => entry.atMicros === atMicros);
    expect(entries.length).toBeGreaterThan(1);
    expect(groupByUserAction(each.scenario, entries, (entry) => entry.intervention)).toMatchObject([
      { kind: 'heal' },
    ]);
    expect(narratedOutcomesOf(each).filter((stop) => stop.atMicros === atMicros)).toMatchObject([
      { kind: 'repair' },
    ]);
    expect(
      (await wholeHistoryOf(each)).keyMoments.filter((one) => one.atMicros === atMicros),
    ).toHaveLength(1);
    expect(canHeal(each)).toBe(false);
  }
});
