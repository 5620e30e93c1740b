import type { NodeId } from '../../sim/data/identifiers.ts';
import type { Micros } from '../../sim/data/time.ts';
import { InvariantError } from '../../sim/scenario/errors.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { parseStories } from '../../story/parse-story.ts';
import { plainVocabulary } from '../../story/vocabulary.ts';

/** A fault schedule that any protocol can run, because it selects servers by role. */
export interface RoleBasedStory {
  readonly id: string;
  readonly title: string;
  /** A description of the fault. */
  readonly sentence: string;
  /** The lesson, in one sentence. */
  readonly takeaway: string;
  /** When the fault starts; null if there is none. */
  readonly faultAtMicros: Micros | null;
  /** When the fault ends; null if it does not. */
  readonly mendedAtMicros: Micros | null;
  /** When clients stop issuing requests. */
  readonly endsAtMicros: Micros;
  /** The network and the script. The protocol and the clients are filled in later. */
  readonly scenario: Scenario;
}

interface ClusterSize {
  readonly servers: number;
  readonly clients: number;
}

const names = (letter: 'n' | 'c', count: number): readonly NodeId[] =>
  Array.from({ length: count }, (_, place) => `${letter}${place + 1}`);

/** A server other than the leader. Without a leader, `follower-1` would be the first client's server. */
const replica = ({ servers }: ClusterSize): string => (servers > 2 ? 'follower-2' : 'follower-1');

/** Cuts every link from the leader to another server. A selector that matches no server is skipped. */
const muteLeader = ({ servers }: ClusterSize): string =>
  `cut ${names('n', servers)
    .map((_, index) => `orderer>follower-${index + 1}`)
    .join(' ')}`;

/**
 * Puts the leader and the odd clients on the smaller side. Without a leader that side is n1 and n3, which c1 and c3
 * already use. A server named in both groups stays in the first.
 */
const partition = ({ clients, servers }: ClusterSize): string => {
  const side = (parity: number): string =>
    names('c', clients)
      .filter((_, index) => index % 2 === parity)
      .join(' ');
  return `part orderer ${servers >= 5 ? 'follower-3' : ''} ${side(0)} | ${names('n', servers).join(' ')} ${side(1)}`;
};

/** Spreads the nodes over three regions, with each client next to the server that it contacts first. */
const regions = ({ clients, servers }: ClusterSize): string => {
  const all = [...names('n', servers), ...names('c', clients)];
  const near = [1_000, 2_000];
  const [short, middle, long] = [
    [18_000, 22_000],
    [33_000, 38_000],
    [48_000, 55_000],
  ];
  return JSON.stringify({
    names: ['eu', 'us', 'ap'].map((name, region) => ({
      name,
      nodes: all.filter((id) => (Number(id.slice(1)) - 1) % 3 === region),
    })),
    latencyMicros: [
      [near, middle, long],
      [middle, near, short],
      [long, short, near],
    ],
  });
};

/** Two followers are named because a chain uses only the link to the first, and without a leader the first is n1. */
const flaps = Array.from(
  { length: 10 },
  (_, turn) => `
  ${1_000 + 200 * turn} ms  cut orderer<>follower-1 orderer<>follower-2
  ${1_100 + 200 * turn} ms  heal`,
).join('');

const inTurn = (servers: number): string =>
  names('n', servers)
    .map((server, turn) => `\n  ${1_000 + 400 * turn} ms  heal, part ${server}`)
    .join('');

const takeaways: Readonly<Record<string, string>> = {
  calm: 'Coordination costs messages and latency even when nothing fails; protocols that skip it reply sooner but guarantee less.',
  'leader-dies':
    'When the leader crashes, a protocol either waits for its restart or fails over; a failover can lose acknowledged writes that were not yet replicated.',
  'replica-dies':
    'A quorum masks a crashed replica, whereas a protocol that needs every server must reconfigure or stop.',
  'slow-replica':
    'A protocol that waits for every server runs at the speed of the slowest, whereas a quorum leaves it behind.',
  'leader-cut-off':
    'No protocol is both linearizable and available on both sides of a partition: this is the CAP theorem.',
  'one-way':
    'A leader that cannot send looks crashed to the other servers, yet its clients can still reach it.',
  flapping:
    'Outages shorter than the failure-detection timeout delay protocols that retransmit and lose updates in those that do not.',
  'in-turn':
    'A majority is always connected, so quorum protocols pause at most briefly, while an isolated replica that keeps serving returns stale data.',
  loss: 'Retransmission turns message loss into tail latency; without it, requests fail or replicas diverge.',
  'all-restart':
    'After a total power failure only the disks remain, so a write is durable only if it was stored before it was acknowledged.',
  'three-regions':
    'Across regions, latency depends on the number of wide-area message delays that a request needs.',
  'far-clients':
    'When clients are far away, their own round trip dominates latency and coordination adds comparatively little.',
};

/** The stories in the story language. Most faults last from 1 s to 3 s, and clients stop at 4.5 s. */
const textFor = (size: ClusterSize): string => {
  const servers = names('n', size.servers);
  const clients = names('c', size.clients);
  return `
# calm: No faults (ends 4.5 s)
Clients write and read, and no server, link or disk fails.

# leader-dies: Leader stalls, then crashes (ends 4.5 s)
The leader’s replication stalls for 80 ms, then it crashes and restarts two seconds later. In a protocol without a leader, the first client’s server crashes.
920 ms  ${muteLeader(size)}
1 s  kill orderer, heal
3 s  restart crashed

# replica-dies: Replica crash (ends 4.5 s)
A server other than the leader crashes and restarts two seconds later.
1 s  kill ${replica(size)}
3 s  restart crashed

# slow-replica: Slow replica (ends 4.5 s)
One replica’s links and disk become ten times slower.
1 s  link ${replica(size)}>* latency 80 ms to 140 ms, link *>${replica(size)} latency 80 ms to 140 ms, disk ${replica(size)} latency 2 ms to 10 ms

# leader-cut-off: Network partition (ends 4.5 s)
The network is partitioned for two seconds, with the leader on the minority side and half of the clients on each side.
1 s  ${partition(size)}
3 s  heal

# one-way: One-way partition (ends 4.5 s)
For two seconds the leader receives messages from the other servers but cannot send to them.
1 s  ${muteLeader(size)}
3 s  heal

# flapping: Flapping link (ends 4.5 s)
For two seconds the leader’s links to up to two neighbours fail and recover five times per second.${flaps}

# in-turn: Rolling isolation (ends 4.5 s)
Each server in turn is isolated from the other servers for 0.4 s.${inTurn(size.servers)}
${1_000 + 400 * size.servers} ms  heal

# loss: Message loss (ends 4.5 s)
For two seconds every link loses one message in ten.
1 s  link *>* loss 0.1
3 s  link *>* loss 0

# all-restart: Power failure (ends 4.5 s)
All servers crash at once and restart from their disks half a second later.
1 s    kill ${servers.join(' ')}
1.5 s  restart ${servers.join(' ')}

# three-regions: Three regions (ends 4.5 s)
Servers and clients are spread over three regions, 20 to 50 ms apart. Nothing fails.
with timeout 600 ms, regions ${regions(size)}

# far-clients: Distant clients (ends 4.5 s)
The servers are close together, and all clients are 80 ms away. Nothing fails.
with timeout 600 ms
0 ms  ${clients.map((client) => `link ${client}>* latency 75 ms to 85 ms, link *>${client} latency 75 ms to 85 ms`).join(', ')}
`;
};

/** Returns all stories for a cluster size. */
export const storiesFor = (size: ClusterSize): readonly RoleBasedStory[] => {
  // The protocol is filled in when the story is run.
  const parsed = parseStories(textFor(size), { ...plainVocabulary, protocol: 'any' });
  if (parsed.kind === 'problems') {
    throw new InvariantError(
      parsed.problems.map(({ line, sentence }) => `Line ${line}: ${sentence}`).join('\n'),
    );
  }
  return parsed.scenarios.map(({ id, summary, scenario }) => {
    const faults = scenario.script.filter(({ atMicros }) => atMicros > 0);
    const first = faults.at(0)?.atMicros ?? null;
    const last = faults.at(-1)?.atMicros ?? null;
    return {
      id,
      title: scenario.title,
      sentence: summary,
      faultAtMicros: first,
      mendedAtMicros: last === first ? null : last,
      endsAtMicros: scenario.untilMicros,
      takeaway: takeaways[id] ?? summary,
      scenario: { ...scenario, nodes: size.servers },
    };
  });
};

/** Returns the ID and title of every story, in order. */
export const storyList = (): readonly Pick<RoleBasedStory, 'id' | 'title' | 'sentence'>[] =>
  storiesFor({ servers: 5, clients: 4 }).map(({ id, title, sentence }) => ({
    id,
    title,
    sentence,
  }));
