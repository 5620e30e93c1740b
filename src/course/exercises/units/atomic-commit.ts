import { formatCount, formatList } from '../../../kit/presentation/words.ts';
import { majorityOf } from '../../../kit/replica/quorum.ts';
import { sum } from '../../../sim/data/arithmetic.ts';
import { type Generator, numeric, oneOf, serverNames, tableOf, upTo } from '../generator.ts';

/** The last records that a participant and its coordinator can have for one transaction. */
const LOG_STATES = [
  ['none', 'none'],
  ['none', 'abort'],
  ['prepare', 'none'],
  ['prepare', 'commit'],
  ['prepare', 'abort'],
  ['commit', 'commit'],
  ['abort', 'abort'],
] as const;

/** Asks which transactions block a recovering participant, and how they end. */
export const commitRecovery: Generator = async (random) => {
  const transactions = upTo(7).map((number) => {
    const [participant, coordinator] = random.pick(LOG_STATES);
    return { name: `T${number}`, keys: random.integer(1, 9), participant, coordinator };
  });
  const inDoubt = transactions.filter(({ participant }) => participant === 'prepare');
  const committed = transactions.filter(({ coordinator }) => coordinator === 'commit');
  const decisions = new Set(inDoubt.map(({ coordinator }) => coordinator));
  if (!decisions.has('commit') || !decisions.has('none')) return null;
  const redone = committed.filter(({ participant }) => participant === 'commit');
  const keysOf = (some: typeof transactions): number => sum(some.map(({ keys }) => keys));
  const namesOf = (some: typeof transactions): string =>
    formatList(some.map(({ name }) => name)) || 'none';
  return {
    prompt:
      'The coordinator of two-phase commit and a participant, n2, have both crashed. n2 restarts first and can reach no other node. Each transaction writes its own keys at n2, and the coordinator uses presumed abort.',
    tables: [
      tableOf(
        'The last record of each transaction in the two logs',
        ['Transaction', 'Keys', 'At n2', 'At the coordinator'],
        transactions.map(({ coordinator, keys, name, participant }) => [
          name,
          keys,
          participant,
          coordinator,
        ]),
      ),
    ],
    fields: [
      {
        label:
          'How many transactions can n2 commit by itself, and how many can it abort by itself?',
        quantities: ['Commit', 'Abort'],
        ...numeric(redone.length, transactions.length - redone.length - inDoubt.length),
        explanation: `It commits those with a commit record in its own log: ${namesOf(redone)}. It aborts those with an abort record, and those with no record, for which it cannot have voted YES.`,
      },
      {
        label: 'How many keys stay locked until the coordinator returns?',
        ...numeric(keysOf(inDoubt)),
        explanation: `n2 is in doubt about ${namesOf(inDoubt)}. It cannot see the coordinator’s log, so it blocks even where the decision has been made.`,
      },
      {
        label:
          'After the coordinator has recovered too, how many keys at n2 have committed writes?',
        ...numeric(keysOf(committed)),
        explanation: `The coordinator’s commit record is the commit point, and it has one for ${namesOf(committed)}. A transaction of which it has no record aborts.`,
      },
    ],
  };
};

/** Asks how the groups of a partition terminate three-phase commit. They always disagree. */
export const threePhasePartition: Generator = async (random) => {
  const participants = serverNames(random.integer(8, 12))
    .slice(1)
    .map((id) => ({
      id,
      group: random.pick([...'ABC']),
      isCommittable: random.integer(0, 3) === 0,
    }));
  const groups = [...'ABC'].map((name) => {
    const members = participants.filter(({ group }) => group === name);
    return {
      name,
      size: members.length,
      commits: members.some(({ isCommittable }) => isCommittable),
    };
  });
  const committing = groups.filter(({ commits }) => commits);
  const aborting = groups.filter(({ commits }) => !commits);
  if (groups.some(({ size }) => size === 0) || !committing.length || !aborting.length) return null;
  const sizeOf = (some: typeof groups): number => sum(some.map(({ size }) => size));
  const namesOf = (some: typeof groups): string =>
    formatList(some.map(({ name }) => `group ${name}`));
  const majority = majorityOf(participants.length);
  const blocked = groups.filter(({ size }) => size < majority);
  return {
    prompt:
      'Every participant in a three-phase commit has voted YES. The coordinator crashes while it sends PRE-COMMIT, and a partition splits the participants into three groups. Each group takes the others to have crashed, and runs the termination protocol.',
    tables: [
      tableOf(
        'The participants',
        ['Participant', 'Group', 'Received PRE-COMMIT'],
        participants.map(({ group, id, isCommittable }) => [
          id,
          group,
          isCommittable ? 'yes' : 'no',
        ]),
      ),
    ],
    fields: [
      {
        label: 'How many participants commit?',
        ...numeric(sizeOf(committing)),
        explanation: `One committable member makes its whole group commit, and there is one in ${namesOf(committing)}.`,
      },
      {
        label: 'How many participants abort?',
        ...numeric(sizeOf(aborting)),
        explanation: `All the members of ${namesOf(aborting)} are uncertain, so they abort. That violates atomicity: the nodes that they took to have crashed are running, and some commit.`,
      },
      {
        label:
          'How many participants would block if a group needed a majority of the participants to decide?',
        ...numeric(sizeOf(blocked)),
        explanation: `A majority of ${participants.length} is ${majority}, which ${namesOf(blocked)} lack. Atomicity is restored at the price of blocking.`,
      },
    ],
  };
};

/** Asks how a new leader in Paxos Commit finishes the instances of a crashed one. */
export const replicatedDecision: Generator = async (random, variant) => {
  const acceptors = serverNames(5);
  const instances = upTo(4).map((number) => ({
    name: `p${number}`,
    holders: random.shuffle(acceptors).slice(0, random.pick([1, 1, 2, 2, 3, 4])),
  }));
  const takeovers = upTo(2).map(() => {
    const quorum = random.shuffle(acceptors).slice(0, 3).sort();
    const missing = instances.filter(({ holders }) => !holders.some((id) => quorum.includes(id)));
    return { quorum: formatList(quorum), missing };
  });
  const [first, second] = takeovers;
  if (first?.missing.length !== Number(variant % 3 !== 0)) return null;
  if (second?.missing.length !== Number(variant % 3 !== 1)) return null;
  if (first.missing[0] === second.missing[0]) return null;
  const chosen = instances.filter(({ holders }) => holders.length >= 3);
  const options = [...instances.map(({ name }) => name), 'None: the transaction commits'];
  const f = random.integer(3, 9);
  return {
    prompt:
      'In Paxos Commit, four participants have each proposed Prepared in their own instance, but some messages were lost. The leader has crashed, and no messages are in flight. Each question starts from this state.',
    tables: [
      tableOf(
        'The instances in which each acceptor has accepted Prepared',
        ['Acceptor', 'Instances'],
        acceptors.map((id) => [
          id,
          instances.flatMap(({ holders, name }) => (holders.includes(id) ? name : [])).join(', ') ||
            'none',
        ]),
      ),
    ],
    fields: [
      {
        label: 'How many instances have already chosen Prepared?',
        ...numeric(chosen.length),
        explanation: `A vote is chosen when three of the five acceptors have accepted it. That holds for ${formatList(chosen.map(({ name }) => name)) || 'none of them'}.`,
      },
      ...takeovers.map(({ missing: [missing], quorum }) => ({
        label: `A new leader hears from ${quorum}. For which participant does it propose Aborted?`,
        ...oneOf(options, missing ? instances.indexOf(missing) : instances.length),
        explanation: missing
          ? `None of the three reports the vote of ${missing.name}, so that vote cannot have been chosen. The leader can abort without waiting for the old one.`
          : 'Each vote is reported by at least one of the three, so the leader completes all four instances with Prepared.',
      })),
      {
        label: `How many acceptors would let the participants learn the outcome after ${formatCount(f, 'crash', 'crashes')}? Give the smallest number.`,
        ...numeric(2 * f + 1),
        explanation: `A majority must remain, which takes 2f + 1 = ${2 * f + 1}. Two-phase commit is the case f = 0.`,
      },
    ],
  };
};
