import { operationIdOf, type Phrase, type ServerVariables, show } from '../../../kit/internal.ts';
import { type Block, blockOf, genesis } from '../algorithm/chain.ts';
import type { Miner } from '../algorithm/miner.ts';

const showBlock = ({ commands, height, miner }: Block): Phrase =>
  height === 0
    ? 'genesis'
    : show.joined([`#${height} by ${miner}`, ...commands.map((command) => show.command(command))]);

/** Reads the variables that the pseudocode declares. */
export const variables: ServerVariables<Miner> = {
  read: (server) => ({
    // The code's tree leaves out the block that every miner starts with.
    tree: show.derived(server.tree, (tree) =>
      show.list(
        [genesis, ...tree.toReversed().flatMap((segment) => [...segment.values()])],
        showBlock,
      ),
    ),
    tip: showBlock(blockOf(server.tree, server.tip)),
    mempool: show.list(server.pool, (command) => show.command(command, 'held')),
    waiting: show.list(server.waiting, operationIdOf),
  }),
};
