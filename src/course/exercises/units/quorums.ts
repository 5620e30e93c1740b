import { formatCount, formatList } from '../../../kit/presentation/words.ts';
import { majorityOf } from '../../../kit/replica/quorum.ts';
import { sum } from '../../../sim/data/arithmetic.ts';
import {
  ascending,
  distinctIntegers,
  type Generator,
  numeric,
  oneOf,
  serverNames,
  tableOf,
  upTo,
} from '../generator.ts';

/** Asks how quorum sizes determine overlap and fault tolerance. */
export const quorumSizes: Generator = async (random) => {
  const N = random.integer(8, 20);
  const W = random.integer(3, N - 1);
  const R = N - W + random.integer(0, 4);
  const f = random.integer(1, Math.floor((N - 1) / 2));
  if (R >= N || f === N - W) return null;
  return {
    prompt:
      'A store keeps a key on N replicas and uses strict quorums. A write waits for any W of them, and a read for any R.',
    tables: [
      tableOf(
        'Configuration',
        ['Setting', 'Replicas'],
        [
          ['N', N],
          ['W', W],
          ['R', R],
        ],
      ),
    ],
    fields: [
      {
        label: 'How many replicas are a read quorum and a write quorum certain to share?',
        ...numeric(R + W - N),
        explanation: `A write can miss N − W = ${N - W} of them, and a read may ask all of those. That leaves ${R} − ${N - W}.`,
      },
      {
        label: 'With this W, what is the smallest R with which a read sees every completed write?',
        ...numeric(N - W + 1),
        explanation: `R + W must exceed N, so R = ${N} − ${W} + 1.`,
      },
      {
        label:
          'With the given R and W, how many replicas can be down while both reads and writes succeed?',
        ...numeric(N - Math.max(R, W)),
        explanation: `The larger quorum needs ${Math.max(R, W)} of the ${N} replicas.`,
      },
      {
        label: `Writes must now survive ${formatCount(f, 'crash', 'crashes')}, and the quorums must intersect. Which W and R make the read quorum smallest?`,
        quantities: ['W', 'R'],
        ...numeric(N - f, f + 1),
        explanation: `W can be at most ${N} − ${f} = ${N - f}. The largest W allows the smallest R, N − W + 1 = ${f + 1}.`,
      },
    ],
  };
};

/** Asks what three reads return with and without write-back. Without it, they go back in time. */
export const writeBack: Generator = async (random) => {
  const first = random.integer(2, 30);
  const versions = distinctIntegers(random, 4, 40, 99).map((value, index) => ({
    value,
    counter: first + index,
  }));
  const replicas = serverNames(5).map((id) => ({ id, ...random.pick(versions) }));
  const quorums = upTo(3).map(() => random.shuffle(serverNames(5)).slice(0, 3).sort());
  const readAll = (writesBack: boolean) => {
    let state = replicas;
    return quorums.map((quorum) => {
      const newest = state
        .filter(({ id }) => quorum.includes(id))
        .reduce((best, each) => (each.counter > best.counter ? each : best));
      if (writesBack)
        state = state.map((each) => (quorum.includes(each.id) ? { ...newest, id: each.id } : each));
      return newest;
    });
  };
  const [plain, repaired] = [readAll(false), readAll(true)];
  const stale = plain.findIndex(({ counter }, index) => counter < (plain[index - 1]?.counter ?? 0));
  if (stale < 0) return null;
  const sources = (reads: typeof plain): string =>
    `The highest timestamps that the reads find are ${formatList(reads.map(({ counter }) => `${counter}`))}.`;
  const queried = random.shuffle(replicas).slice(0, 3);
  const highest = Math.max(...queried.map(({ counter }) => counter));
  return {
    prompt: `A register has five replicas and majority quorums. Some writers crashed partway, and no messages are in flight. Three reads now run one after another. ${quorums.map((quorum, index) => `Read ${index + 1} uses ${formatList(quorum)}.`).join(' ')}`,
    tables: [
      tableOf(
        'The replicas before the reads',
        ['Replica', 'Timestamp', 'Value'],
        replicas.map(({ counter, id, value }) => [id, counter, value]),
      ),
    ],
    fields: [
      {
        label: 'Which three values do the reads return if they do not write back?',
        quantities: ['First read', 'Second read', 'Third read'],
        ...numeric(...plain.map(({ value }) => value)),
        explanation: `${sources(plain)} Read ${stale + 1} returns an older value than read ${stale}, which violates linearizability.`,
      },
      {
        label: 'Which three values do they return if each writes back to its own quorum?',
        quantities: ['First read', 'Second read', 'Third read'],
        ...numeric(...repaired.map(({ value }) => value)),
        explanation: `${sources(repaired)} Each read leaves its value on a majority, which the next read must meet.`,
      },
      {
        label: `Instead of the reads, an ABD write queries ${formatList(queried.map(({ id }) => id).sort())}. What is the lowest timestamp that it may use, ignoring writer IDs?`,
        ...numeric(highest + 1),
        explanation: `It must exceed the highest timestamp in its quorum, ${highest}.`,
      },
    ],
  };
};

/** Asks where keys are stored on a ring, and which move when a server joins. */
export const hashRing: Generator = async (random) => {
  const positions = distinctIntegers(random, 15, 0, 99);
  const servers = positions.slice(0, 6).map((position, index) => ({ number: index + 1, position }));
  const joiner = servers.pop();
  const keys = ascending(positions.slice(6));
  const clockwise = (key: number, ring = servers) =>
    ring.toSorted((a, b) => ((a.position - key + 100) % 100) - ((b.position - key + 100) % 100));
  const [key = 0, other = 0] = random.shuffle(keys);
  const replicas = clockwise(key).slice(0, 3);
  const [leaver, heir] = clockwise(other);
  if (!joiner || !leaver || !heir) return null;
  const moved = keys.filter((each) => clockwise(each, [...servers, joiner])[0] === joiner);
  const [donor] = clockwise(joiner.position);
  if (!donor || moved.length === 0) return null;
  return {
    prompt: `A store uses consistent hashing on a ring with positions 0 to 99, which increase clockwise. Its keys hash to ${formatList(keys.map(String))}. Each question starts from these five servers.`,
    figure: {
      title: 'The ring',
      diagrams: [
        {
          kind: 'ring',
          size: 100,
          points: clockwise(0).map(({ number, position }) => ({
            position,
            text: `${position}`,
            caption: `n${number}`,
            style: 'outlined',
          })),
          arrows: [],
        },
      ],
    },
    tables: [
      tableOf(
        'The servers',
        ['Server', 'Position'],
        servers.map(({ number, position }) => [`n${number}`, position]),
      ),
    ],
    fields: [
      {
        label: `With N = 3, which servers store the key at ${key}? Give their numbers in the order of its preference list.`,
        ...numeric(...replicas.map(({ number }) => number)),
        explanation: `Going clockwise from ${key}, the first three servers are ${formatList(replicas.map(({ number, position }) => `n${number} at ${position}`))}.`,
      },
      {
        label: `n${leaver.number} leaves. Which server does the key at ${other} belong to then?`,
        ...oneOf(serverNames(5), heir.number - 1),
        explanation: `The key belonged to n${leaver.number}, and the next server clockwise is n${heir.number} at ${heir.position}.`,
      },
      {
        label: `n6 joins at ${joiner.position}. With N = 1, how many keys move, and what is the number of the server that they leave?`,
        quantities: ['Keys', 'Server'],
        ...numeric(moved.length, donor.number),
        explanation: `n6 is now the first server clockwise from ${formatList(moved.map(String))}. It takes keys only from its successor, n${donor.number}.`,
      },
    ],
  };
};

/** Asks what a placement of replicas in regions costs and survives. */
export const regionPlacement: Generator = async (random, variant) => {
  const trips = [random.integer(1, 3), ...distinctIntegers(random, 3, 12, 180)];
  const regions = trips.map((trip, index) => ({
    name: 'ABCD'.charAt(index),
    trip,
    replicas: random.pick([1, 1, 2, 2, 3, 4, 5]),
  }));
  const total = sum(regions.map(({ replicas }) => replicas));
  const majority = majorityOf(total);
  const latencyOf = (running: typeof regions): number | undefined =>
    running.flatMap(({ replicas, trip }) => upTo(replicas).map(() => trip)).sort((a, b) => a - b)[
      majority - 1
    ];
  const failed = random.pick(regions.slice(1));
  const [usual, degraded] = [regions, regions.filter((each) => each !== failed)].map(latencyOf);
  const vital = regions.filter(({ replicas }) => total - replicas < majority);
  const [critical] = vital;
  if (!usual || !degraded || total > 9 || vital.length !== Number(variant % 3 > 0)) return null;
  const [rate, lagMillis] = [100 * random.integer(2, 9), 50 * random.integer(2, 12)];
  return {
    prompt:
      'A leader in region A commits a write when a majority of all the replicas, including itself, has stored it. It contacts them in parallel. Count only the round trips, in milliseconds.',
    tables: [
      tableOf(
        'The placement',
        ['Region', 'Replicas', 'Round trip from the leader (ms)'],
        regions.map(({ name, replicas, trip }) => [name, replicas, trip]),
      ),
    ],
    fields: [
      {
        label: 'How long does a commit take?',
        ...numeric(usual),
        explanation: `A majority of ${total} is ${majority}. The farthest of the ${majority} nearest replicas is ${usual} ms away.`,
      },
      {
        label: `How long does a commit take while region ${failed.name} is down?`,
        ...numeric(degraded),
        explanation: `The majority is still ${majority}. Without region ${failed.name}, the farthest of the ${majority} nearest replicas is ${degraded} ms away.`,
      },
      {
        label: 'The loss of which single region leaves too few replicas for any leader to commit?',
        ...oneOf([...'ABCD', 'None'], critical ? regions.indexOf(critical) : regions.length),
        explanation: critical
          ? `Without region ${critical.name}, only ${total - critical.replicas} of the ${total} replicas remain, which is no majority.`
          : `At least ${majority} replicas remain after the loss of any one region.`,
      },
      {
        label: `Instead, A commits ${rate} writes per second locally and replicates them with a lag of ${lagMillis} ms. How many acknowledged writes are lost with region A?`,
        ...numeric((rate * lagMillis) / 1_000),
        explanation: `The writes of the last ${lagMillis} ms exist only in A: ${rate} × ${lagMillis / 1_000}.`,
      },
    ],
  };
};
