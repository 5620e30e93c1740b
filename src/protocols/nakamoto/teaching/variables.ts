import { operationIdOf, type Phrase, type ServerVariables, show } from '../../../kit/internal.ts';
import { type Block, blockOf } from '../algorithm/chain.ts';
import type { Miner } from '../algorithm/miner.ts';

/** The code's tree leaves out the block that every miner starts with. */
const GENESIS = ['genesis'];

const showBlock = ({ commands, height, miner }: Block): Phrase =>
  height === 0
    ? 'genesis'
    : show.joined([`#${height} by ${miner}`, ...commands.map((command) => show.command(command))]);

/** Reads the variables that the pseudocode declares. */
export const variables: ServerVariables<Miner> = {
  read: (server) => ({
    tree: show.concat(
      show.items(GENESIS),
      ...server.tree
        .toReversed()
        .map((segment) => ({ ...show.list([...segment.values()], showBlock), sources: [segment] })),
    ),
    tip: showBlock(blockOf(server.tree, server.tip)),
    mempool: show.list(server.pool, (command) => show.command(command, 'held')),
    waiting: show.list(server.waiting, operationIdOf),
  }),
};
