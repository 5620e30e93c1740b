import { describe, expect, it } from 'vitest';
import type { RoundTripState } from '../../../sim/protocol/descriptions.ts';
import { isKeyEvent } from '../../../sim/run/record.ts';
import { Run } from '../../../sim/run/run.ts';
import { libraryRun } from '../../testing/scenario-runs.ts';
import { raft } from '../index.ts';
import { describeMessage, describeNode, describePart, narrate } from '../teaching/explain.ts';
import { whyNot } from '../teaching/why-not.ts';
import { putEntry, Server } from './server.ts';

const leader = () => new Server({ parameters: { noOpOnElection: false } }).elect();
const write = { kind: 'put', key: 'x', value: '7' } as const;

describe('describeNode', () => {
  it('a follower names its leader, term, log and values', () => {
    const entries = [putEntry(1, 'x', '5'), putEntry(1, 'y', '2')];
    const server = new Server({ id: 'n3' }).append('n1', 1, { entries, leaderCommit: 1 });
    expect(describeNode(server.state)).toMatchObject({
      epoch: 1,
      role: 'Follower',
      belief: 'follows n1 in term 1',
      log: [
        { index: 1, epoch: 1, label: 'x=5', committed: true },
        { index: 2, epoch: 1, label: 'y=2', committed: false },
      ],
      value: 'x=5',
      quorums: [],
    });
  });

  it('a candidate shows its votes against what it needs', () => {
    const server = new Server().fire('electionTimeout').vote('n4', 1);
    expect(describeNode(server.state)).toMatchObject({
      belief: 'is a candidate in term 1 with 2 of the 3 votes needed',
      quorums: [{ label: 'votes', have: ['n1', 'n4'], needed: 3, total: 5 }],
    });
  });

  it('a leader shows who stores the first entry that is not committed', () => {
    const server = leader();
    expect(describeNode(server.state).quorums).toEqual([]);
    expect(describeNode(server.ask(write).acknowledge('n3', 1).state)).toMatchObject({
      belief: 'acts as leader of term 1',
      quorums: [{ label: 'x=7', have: ['n1', 'n3'], needed: 3, total: 5 }],
    });
  });
});

it.each([
  [leader(), { family: 'heartbeat', epoch: 1, cells: [] }],
  [leader().ask(write), { family: 'data', label: 'AppendEntries x=7', epoch: 1, cells: [1] }],
  [
    new Server().append('n2', 1),
    { family: 'acknowledgement', label: 'ack index 0', isRoutine: true },
  ],
  [new Server().fire('electionTimeout'), { family: 'vote', label: 'RequestVote term 1' }],
  [new Server().askVote('n2', 1), { family: 'acknowledgement', label: 'vote granted' }],
  [new Server().askVote('n2', 1).askVote('n3', 1), { family: 'refusal', label: 'vote denied' }],
])('labels a message by its type: %#', (server, look) => {
  expect(describeMessage(server.sent[0]!.message)).toMatchObject(look);
});

it.each([
  [3, 5, true, []],
  [2, 5, false, []],
  [2, 4, false, []],
  [1, 1, true, []],
  [2, 5, true, ['raft/majority']],
  [0, 5, false, ['raft/majority']],
])(
  'a partition with %i of %i servers has a quorum: %s, without %j',
  (size, total, able, rulesOff) => {
    expect(describePart(size, total, [], rulesOff).able).toBe(able);
  },
);

// The traces cover the exact wording of the handlers' notes.
describe('narration', () => {
  const recordsOf = (id: string) => [...libraryRun(raft, id).records];

  it('cites the rule, or the place in the paper', () => {
    const told = recordsOf('figure-8').flatMap((record) => narrate(record) ?? []);
    const refusal = told.find(({ text }) =>
      text.startsWith('denies its vote to n5: the candidate’s log'),
    );
    expect(refusal?.rule).toBe('raft/up-to-date-check');
    for (const { citation } of told) expect(citation?.section).toMatch(/§|Figure/);
  });

  it('marks elections and committed writes as key events', () => {
    const told = recordsOf('leader-killed').flatMap((record) => {
      const text = narrate(record)?.text;
      return text === undefined ? [] : [{ text, matters: isKeyEvent(record) }];
    });
    const important = told.filter((each) => each.matters).map(({ text }) => text.split(' ')[0]);
    expect(important.filter((verb) => verb !== 'commits')).toEqual([
      'times',
      'times',
      'wins',
      'times',
      'wins',
    ]);
    const commits = told.filter(({ text }) => text.startsWith('commits'));
    expect(commits.map(({ matters }) => matters)).toEqual(
      commits.map(({ text }) => text.includes('=')),
    );
  });
});

// ---- Why not ------------------------------------------------------------------------------------

type Intervention = Parameters<Run['intervene']>[0];

/** Returns five servers led by n3, after these interventions. */
const cluster = (...done: readonly Intervention[]): Run => {
  const common = { protocol: 'raft', seed: 42, nodes: 5, clients: [{}], script: [] };
  const run = Run.start(raft, { ...common, untilMicros: 20_000_000 });
  run.advanceTo(1_500_000);
  for (const intervention of done) run.intervene(intervention);
  return run;
};

/** Describes a server's waits in one line. */
const waitOf = (
  run: Run,
  id: string,
  reaches: Readonly<Record<string, RoundTripState>> = {},
): string => {
  const [wait] = whyNot(run.world.node(id).state, {
    id,
    others: ['n1', 'n2', 'n3', 'n4', 'n5'].filter((other) => other !== id),
    reach: (other) => reaches[other] ?? 'open',
    stateOf: (server) => run.world.node(server).state,
    rulesOff: [],
  });
  return wait === undefined ? '' : `${wait.question} ${wait.answer}`;
};

/** Returns a server's first wait that matches these words. */
const firstWait = (run: Run, id: string, words: string, reaches = {}): string => {
  for (let step = 0; step < 3_000 && run.stepForward() !== null; step++) {
    const text = waitOf(run, id, reaches);
    if (text.includes(words)) return text;
  }
  return '';
};

const cutOff: Intervention = { kind: 'partition', groups: [['n3', 'n4', 'c1']] };
const put = { kind: 'put', key: 'x', value: '9' } as const;
const askedToWrite: Intervention = { kind: 'operation', client: 'c1', operation: put, to: 'n3' };

it('a leader names who has the entry, who is missing, and what is in the way', () => {
  const run = cluster(cutOff, askedToWrite);
  run.advanceTo(run.nowMicros + 60_000);
  expect(waitOf(run, 'n3', { n1: 'cut', n2: 'cut', n5: 'cut' })).toBe(
    'Why has n3 not committed x=9? The entry is on n3 and n4. Index 2 needs one more of n1, n2 or n5, and all three links are cut.',
  );
  expect(waitOf(run, 'n3', { n1: 'down', n2: 'cut', n5: 'paused' })).toContain(
    'and the link to n2 is cut, n1 is down and n5 is paused',
  );
});

it('a leader waits for replies only while an entry is uncommitted', () => {
  expect(waitOf(cluster(), 'n3')).toBe('');
  expect(firstWait(cluster(askedToWrite), 'n3', 'not commit')).toContain(
    'all four have not answered yet',
  );
});

it('a leader explains when a majority has an entry of an older term (Figure 8)', () => {
  const run = libraryRun(raft, 'figure-8');
  run.seekTo(430_000);
  expect(waitOf(run, 'n1')).toContain('from term 1, so it commits only with an entry from term 4.');
});

it('a candidate names the missing votes, and why others refuse', () => {
  const alone: Intervention = { kind: 'partition', groups: [['n4']] };
  const cut = { n1: 'cut', n2: 'cut', n3: 'cut', n5: 'cut' };
  expect(firstWait(cluster(alone), 'n4', 'not won', cut)).toMatch(
    /^Why has n4 not won term \d+\? It needs two more of n1, n2, n3 or n5, and all four links are cut\./,
  );
  expect(firstWait(cluster(alone, askedToWrite), 'n4', 'refuses')).toContain('is behind its own');
});

it('a follower without a leader reports when the next election starts', () => {
  expect(firstWait(cluster(cutOff), 'n1', 'have no leader')).toMatch(
    /When its election timeout expires, it will campaign for term \d+ and need two votes besides its own\./,
  );
});

describe('an isolated leader explains its pending requests', () => {
  const leading = (nodes: number, parameters: object = {}): Server =>
    new Server({ nodes, parameters: { ...parameters } }).elect().acknowledge('n2', 1);
  const members = (...names: string[]) =>
    ({ kind: 'administer', action: { kind: 'changeMembers', members: names } }) as const;
  const handOver = {
    kind: 'administer',
    action: { kind: 'transferLeadership', to: 'n3' },
  } as const;
  const joint = leading(6, { founders: 3, membershipChange: 'joint' }).ask(
    members('n4', 'n5', 'n6'),
  );
  for (const each of ['n4', 'n5', 'n6']) joint.acknowledge(each, 1);

  it.each([
    [
      joint.acknowledge('n2', 2).acknowledge('n4', 2),
      'In the new configuration, index 2 needs one more of n5 or n6',
    ],
    [
      leading(3, { reads: 'index' }).ask({ kind: 'get', key: 'x' }),
      'c1’s read? It must confirm that it is still the leader. That needs one more of n2 or n3',
    ],
    [
      leading(4, { founders: 3 }).ask(members('n1', 'n2', 'n3', 'n4')),
      'Why can n4 not vote yet? A learner must catch up first: n4 has 0 of 1 entry',
    ],
    [leading(3).ask(handOver), 'Why is n3 not the leader yet? It needs the whole log first'],
  ])('%#', (server, text) => {
    const { peers: others } = server.readonlyState.self;
    const reach = (): RoundTripState => 'cut';
    const around = { id: 'n1', others, reach, stateOf: () => null, rulesOff: [] };
    const told = whyNot(server.state, around).map(
      ({ answer, question }) => `${question} ${answer}`,
    );
    expect(told.join(' ')).toContain(text);
    expect(told.join(' ')).toMatch(/links? (is|are|to .* (is|are)) cut/);
  });
});

it('a follower of a crashed leader explains its next election', () => {
  const server = new Server({ id: 'n3' }).append('n1', 1);
  const [told] = whyNot(server.state, {
    id: 'n3',
    others: server.readonlyState.self.peers,
    reach: () => 'down',
    stateOf: () => null,
    rulesOff: [],
  });
  expect(told?.answer).toBe(
    'It follows n1, and n1 is down. When its election timeout expires, it will campaign for term 2.',
  );
});
