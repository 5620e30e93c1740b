import { formatCount } from '../../../kit/presentation/words.ts';
import { majorityOf } from '../../../kit/replica/quorum.ts';
import { distinctIntegers, type Generator, numeric, oneOf, tableOf } from '../generator.ts';

/** Asks how many Byzantine faults a quorum size tolerates, for safety and for liveness. */
export const byzantineQuorums: Generator = async (random) => {
  const n = random.integer(7, 40);
  const q = random.integer(majorityOf(n) + 1, n - 1);
  const overlap = 2 * q - n;
  const f = Math.floor((n - 1) / 3);
  const wanted = random.integer(f + 1, f + 6);
  return {
    prompt:
      'A protocol for a partially synchronous network decides a value when a quorum has voted for it. A correct replica votes for only one value, but a Byzantine one may vote for several or for none.',
    tables: [
      tableOf(
        'Configuration',
        ['Setting', 'Replicas'],
        [
          ['Cluster', n],
          ['Quorum', q],
        ],
      ),
    ],
    fields: [
      {
        label:
          'At most how many replicas can be Byzantine if two different values must never both get a quorum?',
        ...numeric(overlap - 1),
        explanation: `Two quorums share at least 2 × ${q} − ${n} = ${overlap} replicas, and one of those must be correct.`,
      },
      {
        label: 'At most how many replicas can stay silent while a quorum can still form?',
        ...numeric(n - q),
        explanation: `${q} of the ${n} replicas must vote.`,
      },
      {
        label:
          'With the best quorum size, how many Byzantine replicas can this cluster tolerate while staying both safe and live?',
        ...numeric(f),
        explanation: `A quorum has at most n − f members, and two must share more than f. So n ≥ 3f + 1, and the largest such f for n = ${n} is ${f}.`,
      },
      {
        label: `What is the smallest cluster that tolerates ${wanted} Byzantine replicas, and what is its quorum size?`,
        quantities: ['Replicas', 'Quorum'],
        ...numeric(3 * wanted + 1, 2 * wanted + 1),
        explanation: `They are 3f + 1 and 2f + 1. Two such quorums share f + 1 = ${wanted + 1} replicas, so at least one is correct.`,
      },
    ],
  };
};

const STAGES = ['Not yet prepared', 'Prepared, but cannot execute', 'Executes the request'];

/** Asks how far four PBFT backups have got. The counts are next to the thresholds. */
export const pbftPhases: Generator = async (random) => {
  const f = random.integer(3, 9);
  const backups = distinctIntegers(random, 4, 2, 9).map((number) => ({
    id: `n${number}`,
    prepares: 2 * f + random.integer(-2, 0),
    commits: 2 * f + random.integer(-2, 1),
  }));
  const waiting = random.integer(0, 2);
  return {
    prompt: `PBFT runs on ${3 * f + 1} replicas, with n1 as the primary. Four correct backups have accepted the PRE-PREPARE for a request, and have executed all earlier requests. The table leaves out each backup’s own messages.`,
    tables: [
      tableOf(
        'The matching messages that each backup has received',
        ['Backup', 'PREPAREs from other backups', 'COMMITs from other replicas'],
        backups.map(({ commits, id, prepares }) => [id, prepares, commits]),
      ),
    ],
    fields: [
      {
        label: 'Counting its own, how many PREPAREs and how many COMMITs does a backup need?',
        quantities: ['PREPAREs', 'COMMITs'],
        ...numeric(2 * f, 2 * f + 1),
        explanation: `${3 * f + 1} replicas tolerate f = ${f}. A backup needs 2f PREPAREs, because the PRE-PREPARE stands for the primary, and 2f + 1 COMMITs.`,
      },
      ...backups.map(({ commits, id, prepares }) => {
        const isPrepared = prepares + 1 >= 2 * f;
        const executes = isPrepared && commits + 1 >= 2 * f + 1;
        return {
          label: `How far has ${id} got?`,
          ...oneOf(STAGES, Number(isPrepared) + Number(executes)),
          explanation: `With its own, ${id} has ${prepares + 1} PREPAREs and needs ${2 * f}. ${isPrepared ? `So it sends COMMIT, and then has ${commits + 1} and needs ${2 * f + 1}.` : 'It cannot execute before it is prepared, whatever COMMITs it has.'}`,
        };
      }),
      {
        label: `The client has ${formatCount(waiting, 'matching reply', 'matching replies')}. How many more does it need?`,
        ...numeric(f + 1 - waiting),
        explanation: `It needs f + 1 = ${f + 1} in all, so that at least one is from a correct replica.`,
      },
    ],
  };
};

/** Asks what a partition does to payments under PBFT and under proof of work. */
export const finality: Generator = async (random, variant) => {
  const f = random.integer(2, 7);
  const n = 3 * f + 1;
  const larger = variant % 3 === 0 ? 2 * f : random.integer(2 * f + 1, n - 1);
  const blocks = distinctIntegers(random, 2, 2, 9);
  const payments = distinctIntegers(random, 2, 11, 99);
  const sides = random.shuffle([larger, n - larger]).map((nodes, index) => ({
    name: 'AB'.charAt(index),
    nodes,
    blocks: blocks[index] ?? 0,
    payments: payments[index] ?? 0,
  }));
  const quorum = sides.find(({ nodes }) => nodes >= 2 * f + 1);
  const [shorter, longer] = sides.toSorted((a, b) => a.blocks - b.blocks);
  if (!shorter || !longer) return null;
  const [percent, behind] = [random.pick([10, 20, 25]), random.integer(2, 4)];
  const odds = (100 - percent) / percent;
  return {
    prompt: `A long partition splits the ${n} correct nodes of a ledger into two sides, and each side receives its own payments. Compare PBFT with proof of work, under which each side puts all its payments into blocks of equal difficulty.`,
    tables: [
      tableOf(
        'The partition',
        ['Side', 'Nodes', 'Payments', 'Blocks mined under proof of work'],
        sides.map((side) => [side.name, side.nodes, side.payments, side.blocks]),
      ),
    ],
    fields: [
      {
        label:
          'Under PBFT, how many payments can be executed during the partition, and how many of those are undone when it heals?',
        quantities: ['Executed', 'Undone'],
        ...numeric(quorum?.payments ?? 0, 0),
        explanation: `With f = ${f}, a quorum is ${2 * f + 1}. ${quorum ? `Only side ${quorum.name} has one.` : 'Neither side has one, although one has a majority.'} An executed request is final.`,
      },
      {
        label:
          'Under proof of work, how many payments enter a block during the partition, and how many of those are undone when it heals?',
        quantities: ['In a block', 'Undone'],
        ...numeric(shorter.payments + longer.payments, shorter.payments),
        explanation: `Both sides continue. The chain of side ${longer.name} has more work, whatever the number of nodes, so the payments of side ${shorter.name} return to the pending pool.`,
      },
      {
        label: `Later, an attacker with ${percent}% of the hash rate is ${behind} blocks behind. Its chance of ever catching up is one in how many?`,
        ...numeric(odds ** behind),
        explanation: `The probability is (q/p)^z = (${percent}/${100 - percent})^${behind} = 1/${odds ** behind}. It falls with each block, but never reaches zero.`,
      },
    ],
  };
};
