import { describe, expect, it } from 'vitest';
import { loadProtocol } from '../protocols/index.ts';
import { readRunnableFile } from '../scenario/files/read-file.ts';
import { Run } from '../sim/run/run.ts';
import { headlineOf } from './endings/headline.ts';
import { listRunStops, loadNarrator } from './index.ts';

/** Plays a story, and returns its captions. */
const play = async (seconds: number, ...lines: readonly string[]) => {
  const text = [`# Trial (ends ${seconds} s)`, ...lines].join('\n');
  const { protocol, scenario } = await readRunnableFile(text, loadProtocol);
  await loadNarrator(protocol);
  const run = Run.start(protocol, scenario);
  run.advanceTo(scenario.untilMicros);
  const stops = listRunStops(run);
  const endings = stops.filter(({ ending }) => ending).map(headlineOf);
  return { all: stops.map(headlineOf).join('\n'), ending: endings.at(-1), endings, run };
};

describe('a fault that is merely present', () => {
  const RAFT = ['on raft', 'with free-play, seed 42, timeout 150 ms'];

  it('is no slow disk on a minority’s side', async () => {
    const { ending } = await play(
      4,
      ...RAFT,
      '1.5 s partition n2 n3 c2 | n1 n4 n5 c1',
      '2.2 s disk n2 latency 400 ms',
      '2.3 s c2 put x=1 to n3',
    );
    expect(ending).toContain('cannot reach n1, n4 and n5');
    expect(ending).not.toContain('disk');
  });

  it('is no crash that leaves a quorum', async () => {
    const { ending } = await play(
      5,
      ...RAFT,
      '1 s crash n1',
      '1.2 s disk n2 latency 2 s, disk n4 latency 2 s, disk n5 latency 2 s',
      '1.5 s c1 put x=1 to n3',
    );
    expect(ending).toContain('but a disk write on');
    expect(ending).not.toContain('n1 is down');
  });

  it.each([[[]], [['1.79 s heal']], [['2.5 s crash n3']]])(
    'is no slow network that is younger than the harm, also with %j',
    async (more) => {
      const { endings } = await play(
        4,
        'on swim',
        'with free-play',
        '500 ms partition n1 c1',
        '1.8 s link servers extra-delay 100 ms',
        ...more,
      );
      expect(endings.join(' ')).toContain('The membership lists disagree');
      for (const ending of endings) expect(ending).not.toMatch(/disagree.*slow network/);
    },
  );
});

it('gives a delay in the present tense until it has passed', async () => {
  const { ending } = await play(
    4,
    'on causal-broadcast',
    'with free-play, seed 42, nodes 3, latency 5 ms to 90 ms',
    '1.5 s link servers extra-delay 800 ms',
    '1.500006 s c1 broadcast(value) A to n1',
  );
  expect(ending).toContain('Messages take up to');
});

it('says what each side of a first partition can do', async () => {
  const { ending } = await play(3, 'on paxos', 'with free-play', '1 s crash n1', '2 s isolate n2');
  expect(ending).toMatch(/n3, n4 and n5 can choose a value; the side with n2 cannot/);
});

it('counts only the members of a cluster', async () => {
  const { all } = await play(
    2,
    'on raft',
    'with nodes 4, founders 3',
    '1 s crash n4',
    '1.1 s crash n1',
  );
  expect(all).toContain('With 2 of 3 members, the cluster can elect');
});

describe('a server that does not catch up', () => {
  it('is not the origin of the value', async () => {
    const { ending } = await play(
      4,
      'on byzantine-generals',
      'with free-play',
      '1 s c1 put plan=attack to n1',
      '1.5 s crash n1',
      '2 s restart n1',
    );
    expect(ending).not.toContain('catch up');
  });

  it.each([
    ['only a no-op', [], false],
    ['a write', ['2 s c1 put x=1'], true],
  ])('lacks more than no-ops: %s', async (_, write, isTold) => {
    const { ending } = await play(
      5,
      'on raft',
      'with free-play, seed 42',
      '1 s crash n3',
      ...write,
      '3 s isolate n3',
      '3.1 s restart n3',
    );
    expect(ending.includes('n3 does not catch up'), ending).toBe(isTold);
  });
});

describe('a delete in Dynamo', () => {
  const WITHOUT = 'without dynamo/tombstones, dynamo/stand-in';
  const WRITE = '500 ms c1 put x=1 to n1';
  const DELETE = '1.5 s c1 delete x to n1';

  it('takes effect without a tombstone if every replica has it', async () => {
    const { ending, run } = await play(3, 'on dynamo', 'with nodes 3', WITHOUT, WRITE, DELETE);
    expect(ending).toContain('Your delete of x took effect: no replica has the value any more.');
    expect(run.broken).toEqual([]);
  });

  it.each([
    ['no replica keeps a tombstone', WITHOUT],
    ['the tombstone’s grace period is over', 'with tombstoneGrace 500 ms'],
  ])('is undone once the value returns, because %s', async (reason, setting) => {
    const { endings } = await play(
      9,
      'on dynamo',
      'with nodes 3',
      setting,
      WRITE,
      '1 s isolate n3',
      DELETE,
      '4 s heal',
      '8 s c1 get x to n1',
    );
    expect(endings.at(-3)).not.toContain('is undone');
    expect(endings.at(-2)).toContain(`Your delete of x is undone: ${reason}`);
    expect(endings.at(-1)).toContain(reason);
  });
});
