import { describe, expect, it } from 'vitest';
import { judgeRun } from '../../check/run/judge-run.ts';
import { loadProtocol } from '../../protocols/index.ts';
import { storyRun } from '../../protocols/testing/scenario-runs.ts';
import { narratedOutcomesOf } from './run-outcomes.ts';

/** Plays a story that violates no guarantee, and returns the captions of c2's replies and waits. */
const captionsOf = async (id: string, lines: string, ends = '3 s'): Promise<string[]> => {
  const run = storyRun(await loadProtocol(id), `# (ends ${ends})\n${lines}`);
  expect(judgeRun(run).filter(({ holds, promised }) => promised && holds === false)).toEqual([]);
  return narratedOutcomesOf(run)
    .filter(({ node }) => node === 'c2')
    .map(({ text }) => text);
};

describe.each(['bimodal', 'plumtree', 'bracha-broadcast', 'causal-broadcast'])(
  'Read delivered in %s',
  (id) => {
    it('shows that a broadcast has reached only one side of a partition', async () => {
      const story = `with nodes 4, clients 2
        10 ms c1 broadcast early to n1
        500 ms partition n1 n2 n3 | n4
        600 ms c1 broadcast late to n1
        1500 ms c2 delivered to n2
        1700 ms c2 delivered to n4`;
      expect(await captionsOf(id, story)).toEqual([
        'n2 replies to c2 that it has delivered early, late.',
        'n4 replies to c2 that it has delivered early.',
      ]);
    });

    it('shows after a restart whether deliveries are durable', async () => {
      const story = `with nodes 4, clients 2
        10 ms c1 broadcast early to n1
        2 s crash n2
        2100 ms restart n2
        2200 ms c2 delivered to n2`;
      const kept = id.endsWith('-broadcast') ? 'early' : 'nothing';
      expect(await captionsOf(id, story)).toEqual([
        `n2 replies to c2 that it has delivered ${kept}.`,
      ]);
    });
  },
);

it('Read delivered counts a long list and gives its end', async () => {
  const broadcasts = [...'abcdefghij'].map(
    (value, at) => `${at * 100} ms c1 broadcast ${value} to n1`,
  );
  const story = `with clients 2\n${broadcasts.join('\n')}\n2 s c2 delivered to n2`;
  expect(await captionsOf('causal-broadcast', story)).toEqual([
    'n2 replies to c2 that it has delivered 10 messages, ending with c, d, e, f, g, h, i, j.',
  ]);
});

describe.each(['paxos', 'fast-paxos'])('Read learned in %s', (id) => {
  const learned = async (lines: string) =>
    (await captionsOf(id, `with nodes 5, clients 2\n${lines}`)).map((text) =>
      text.split(' ').at(-1),
    );

  it('proposes nothing', async () => {
    const story = '10 ms c2 learned to n2\n500 ms c1 propose X to n1\n1 s c2 learned to n2';
    expect(await learned(story)).toEqual(['nothing.', 'X.']);
  });

  it('finds nothing on the side that missed the decision', async () => {
    const story = `0 ms partition n1 n2 n3 n4 c1 | n5 c2
      10 ms c1 propose X to n1
      1 s c2 learned to n5`;
    expect(await learned(story)).toEqual(['nothing.']);
  });

  it('finds nothing at a server that has restarted', async () => {
    const story = `10 ms c1 propose X to n1
      500 ms partition n1 n2 n3 n4 c1 | n5 c2
      600 ms c2 learned to n5
      700 ms crash n5
      800 ms restart n5
      900 ms c2 learned to n5`;
    expect(await learned(story)).toEqual(['X.', 'nothing.']);
  });
});

describe('Propose in randomised consensus', () => {
  const propose = (lines: string) =>
    captionsOf(
      'randomised-consensus',
      `with nodes 3, clients 2, inputs zeros, startAfter 500 ms\n${lines}`,
    );

  it('sets the inputs of servers that have not started', async () => {
    const story = `0 ms partition n1 | n2 | n3
      0 ms crash n3
      10 ms c1 propose 1 to n1
      10 ms c2 propose 1 to n2
      100 ms heal`;
    expect((await propose(story)).at(-1)).toMatch(/replies to c2 that the chosen value is 1\.$/);
  });

  it('returns the decision if it comes too late', async () => {
    expect(await propose('1 s c2 propose 1 to n2')).toEqual([
      'n2 replies to c2 that the chosen value is 0.',
    ]);
  });

  it('refuses a value that is not a bit', async () => {
    expect(await propose('10 ms c2 propose 7 to n2')).toEqual([
      'c2’s request to propose 7 fails: the servers agree on one bit, so propose 0 or 1.',
    ]);
  });
});

it('Read leader names one leader on each side of a partition, and skips a crashed node', async () => {
  const story = `with nodes 4, clients 2
    100 ms c2 trusted to n4
    500 ms partition n1 n2 | n3 n4
    2 s c2 trusted to n4
    2200 ms c2 trusted to n2
    2500 ms heal
    2500 ms crash n1
    5 s c2 trusted to n4`;
  expect(await captionsOf('failure-detectors', story, '6 s')).toEqual([
    'n4 replies to c2 that its leader is n1.',
    'n4 replies to c2 that its leader is n3.',
    'n2 replies to c2 that its leader is n1.',
    'n4 replies to c2 that its leader is n2.',
  ]);
});

it.each(['crash n4', 'partition n1 n2 n3 | n4'])(
  'Read suspects in SWIM lists a member only until it is declared failed, after %s',
  async (fault) => {
    const reads = Array.from({ length: 30 }, (_, at) => `${at * 200} ms c2 suspects to n1`);
    const story = `with nodes 4, clients 2\n0 ms ${fault}\n${reads.join('\n')}`;
    const captions = await captionsOf('swim', story, '6 s');
    expect(captions.filter((text, index) => text !== captions[index - 1])).toEqual(
      ['none', 'n4', 'none'].map((list) => `n1 replies to c2 that its suspects are ${list}.`),
    );
  },
);

describe.each(['two-phase-commit', 'three-phase-commit', 'paxos-commit'])(
  'a waiting read in %s',
  (id) => {
    it('names the shard that is down', async () => {
      const [wait] = await captionsOf(id, 'with by-hand\n0 ms crash n2\n50 ms c2 get b to n1');
      expect(wait).toContain('Only n2 stores b, and n2 is down.');
    });

    it('names the transaction that holds the lock', async () => {
      const story = `with by-hand, latency 10 ms
        20 ms c1 transaction b=1 c=1 to n1
        45 ms crash n1
        45 ms c2 get b to n4`;
      const [wait] = await captionsOf(id, story);
      expect(wait).toContain(
        'Transaction c1#1 has locked b, and n2 does not know whether it commits.',
      );
    });
  },
);
