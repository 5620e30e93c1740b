import { READ_OF_LOCKED_KEY, staleRead } from '../../families/commit/reads.testing.ts';
import { writesByShard, writesOf } from '../../families/commit/transactions.ts';
import { type Conformance, ruleStory, withEmptyDisks } from '../../testing/conformance.ts';
import { mutantOf } from '../../testing/mutants.ts';
import { runOf, storyRun } from '../../testing/scenario-runs.ts';
import { paxosCommitNode } from '../algorithm/paxos-commit.ts';

/** Adjustments to the shared protocol tests. */
export const conformance: Conformance = {
  // With separate acceptors, the resource manager that is told to refuse may hold every key.
  mustRefuseAll: ({ operations, world }) => {
    const { configuration, self } = paxosCommitNode.of(world.node('n1').state);
    return operations.every(({ operation }) =>
      writesByShard(writesOf(operation) ?? [], configuration.managers).has(self.parameters.refuses),
    );
  },
  regressionSeeds: { badNetworks: [887_563_420], guarantees: [880_516], drawnWalks: [7_421_009] },
  violations: {
    'paxos-commit/consistency lost-writes crashes': (protocol) =>
      runOf(protocol, withEmptyDisks(ruleStory(protocol, 'paxos-commit/force-accepted'))),
  },
  conditionalGuarantees: ['paxos-commit/consistent-reads'],
  witnesses: {
    'paxos-commit/consistent-reads': staleRead,
    'paxos-commit/somebody-can-be-served': (protocol) =>
      storyRun(
        mutantOf(protocol, 'commit', () => {}),
        `# Resource managers ignore Commit (ends 3 s)
        with by-hand, answerTimeout 50 ms, decisionTimeout 100 ms
        20 ms c1 transaction b=1 d=1 to n1`,
      ),
  },
  rareLines: [
    READ_OF_LOCKED_KEY,
    `# A local commit, a locked key and a lost Commit (ends 600 ms)
    with by-hand
    0 ms c2 transaction c=1 to n3
    20 ms c1 transaction b=1 d=1 to n1
    35 ms c2 transaction b=2 to n2
    50 ms cut n1>n4`,
  ],
};
