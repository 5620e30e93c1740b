import {
  commandText,
  type EmittedNote,
  formatCount,
  formatList,
  formatServers,
  operationIdOf,
  type PhaseStep,
  seconds,
  type TypedPhases,
} from '../../../kit/internal.ts';
import {
  ancestry,
  type Block,
  blockOf,
  commonAncestor,
  formatBlock,
  hasExecuted,
  recentBlocks,
} from '../algorithm/chain.ts';
import { type Miner, transactionId } from '../algorithm/miner.ts';
import { condition, fate, requiredDepth } from './endings.ts';
import type { AboutBlock, Count } from './notes.ts';

const formatWrites = (blocks: readonly Block[]): string =>
  formatList(
    blocks.flatMap(({ commands }) => commands.map(({ operation }) => commandText(operation))),
  );

/** Whether a block has a transaction that was not mined before. Following one again would scroll its fork out of the figure. */
const hasNewWrite = ({ tree }: Miner, { commands, height }: Block): boolean =>
  commands.some(
    (command) =>
      !recentBlocks(tree).some(
        (other) =>
          other.height < height &&
          other.commands.some((each) => transactionId(each) === transactionId(command)),
      ),
  );

/** Returns the block below a miner's new tip that holds a write for which its client waits. */
const buriedBy = ({ before, server }: EmittedNote<Miner, unknown>): Block | undefined => {
  const awaited = before.waiting.map(operationIdOf);
  if (awaited.length === 0 || before.tip === server.tip) return undefined;
  return ancestry(server.tree, server.tip)
    .slice(1, requiredDepth(server) + 1)
    .findLast(({ commands }) => commands.some((each) => awaited.includes(transactionId(each))));
};

/** Returns the blocks that a miner would lose by switching to the note's block. */
const ownBranch = ({
  before,
  data,
  server: { tree },
}: EmittedNote<Miner, AboutBlock>): readonly Block[] =>
  ancestry(tree, before.tip, commonAncestor(tree, before.tip, data.block.name).height);

/** Names the writes that a switch of chains undoes, or else those that both branches contain. */
const describeUndone = (note: EmittedNote<Miner, AboutBlock>): string => {
  const tip = blockOf(note.server.tree, note.data.block.name);
  const branch = ownBranch(note);
  const lost = formatWrites(
    branch.map((block) => ({
      ...block,
      commands: block.commands.filter((each) => !hasExecuted(tip, each)),
    })),
  );
  if (lost) return `, and so ${lost}`;
  const kept = formatWrites(branch);
  return kept && `, but the new chain also has ${kept}`;
};

/** Two empty blocks collide now and then whatever the user does, and nothing depends on the winner. */
const isAtStake = (note: EmittedNote<Miner, AboutBlock>): boolean =>
  ownBranch(note).some(({ commands }, index) => index > 0 || commands.length > 0);

const subject = ({ data }: EmittedNote<Miner, AboutBlock>): string => data.block.name;

/** A write's way into the chain, and the resolution of forks. The paper has no state chart. */
export const phases: TypedPhases<Miner> = {
  decisions: ['fork', 'reorganised'],
  charts: [],
  fate,
  condition,
  commonStops: [],
  horizonMicros: seconds(33),
  skippedNotes: ['confirmed'],
  play: { bury: 'rounds', reorganised: 'whole' },
  stops: {
    submit: {
      notes: ['accept-write'],
      maxStops: 1,
      when: ({ before, server }) =>
        server.strategy === 'honest' && server.pool.length > before.pool.length,
      text: ({ node }) =>
        `${node} adds the write to its mempool and broadcasts it as a TX, because any miner may be the one to find the next block.`,
    },
    include: {
      notes: ['mine'],
      subject: ({ data }: EmittedNote<Miner, AboutBlock>) => data.block.height,
      when: ({ data, server }: EmittedNote<Miner, AboutBlock>) => hasNewWrite(server, data.block),
      text: ({ data: { block }, node, nodes }: PhaseStep<Miner, AboutBlock>) =>
        nodes.length > 1
          ? `${formatServers(nodes)} each broadcast a BLOCK #${block.height} of their own. Each has a valid proof of work, but a chain has room for only one.`
          : `${node} finds a proof of work and broadcasts BLOCK #${block.height} with ${formatWrites([block])}. A competing block could still replace it.`,
    },
    bury: {
      notes: ['mine', 'longer-chain'],
      subject: ({ server }) => server.tip,
      when: (note) => buriedBy(note) !== undefined,
      text(step) {
        const { node, server } = step;
        const tip = blockOf(server.tree, server.tip);
        const buried = buriedBy(step);
        return buried
          ? `${node} appends ${formatBlock(tip)}, which gives ${formatWrites([buried])} confirmation ${tip.height - buried.height} of ${requiredDepth(server)}. To undo the write, a rival chain must outgrow this block too.`
          : null;
      },
    },
    fork: {
      subject,
      when: isAtStake,
      maxStops: 1,
      text: ({ data, nodes }: PhaseStep<Miner, AboutBlock>) =>
        `${formatServers(nodes, 'receives', 'receive')} the competing ${formatBlock(data.block)}. Its chain is not longer, and a miner then stays on the branch that it saw first.`,
    },
    'request-missing': {
      maxStops: 1,
      text: ({ nodes }) =>
        `${formatServers(nodes, 'receives', 'receive')} a block whose parent is unknown, and must fetch the missing chain with GETBLOCKS before comparing lengths.`,
    },
    reorganised: {
      subject,
      when: isAtStake,
      maxStops: 2,
      text(step: PhaseStep<Miner, AboutBlock & Count>) {
        return `Longest chain rule: ${formatServers(step.nodes, 'switches', 'switch')} to the chain that ends in ${formatBlock(step.data.block)}. At ${step.node}, this undoes ${formatCount(step.data.count, 'block')}${describeUndone(step)}.`;
      },
    },
    withhold: {
      notes: ['byzantine-withhold'],
      subject,
      maxStops: 1,
      text: ({ data, node }: PhaseStep<Miner, AboutBlock>) =>
        `The attacker ${node} mines block #${data.block.height} in secret, so that the honest miners waste their work on another branch.`,
    },
    publish: {
      notes: ['byzantine-publish'],
      maxStops: 1,
      text: ({ data, node }: PhaseStep<Miner, Count>) =>
        `${node} publishes ${formatCount(data.count, 'withheld block')}, to compete with the public chain.`,
    },
  },
};
