import {
  commandText,
  type EmittedNote,
  formatList,
  formatServers,
  type PhaseStep,
  seconds,
  type TypedPhases,
} from '../../../kit/internal.ts';
import { loyalSteps, serversOf } from '../../families/agreement/loyal-servers.ts';
import { requiredStake, stakeOf } from '../algorithm/checkpoints.ts';
import { STALL_BLOCKS } from '../algorithm/finality.ts';
import { proposerOf } from '../algorithm/proposer.ts';
import type { Validator } from '../algorithm/state.ts';
import { blockName, formatLink, offenceOf } from '../algorithm/votes.ts';
import { charts } from './charts.ts';
import { condition, fate, isOnRivalFork } from './endings.ts';
import type { AboutBlock, Offenders, Stake, Votes } from './notes.ts';

const once = { gapMicros: 0, maxStops: 1 };
const subject = ({ data }: EmittedNote<Validator, AboutBlock>): string => data.block.id;
/** Every slot has a block, so only those with a request are followed. */
const hasRequest = ({ data }: EmittedNote<Validator, AboutBlock>): boolean =>
  data.block.transactions.length > 0;

/** Whether a block came in the same HISTORY as the votes that decide it. */
const isFetched = ({ before, data }: EmittedNote<Validator, AboutBlock>): boolean =>
  !before.tree.has(data.block.id);

/** A checkpoint's way to finality, and what happens when votes are missing or conflict. */
export const phases: TypedPhases<Validator> = {
  decisions: ['finality-stalls', 'justified', 'find-evidence'],
  charts,
  fate,
  condition,
  commonStops: [],
  horizonMicros: seconds(8),
  skippedNotes: ['execute-writes', 'finality-resumes'],
  play: { finalised: 'brief', justified: 'brief', slashed: 'whole' },
  stops: {
    equivocate: {
      ...once,
      notes: ['proposed'],
      when: ({ data, node }: EmittedNote<Validator, AboutBlock>) =>
        data.block.id.includes('′') && data.block.deposits[node] !== 0,
      text: ({ data, node }: PhaseStep<Validator, AboutBlock>) =>
        `The Byzantine ${node} proposes two blocks in slot ${data.block.slot} and votes for both, hoping to split the validators.`,
    },
    proposed: {
      subject,
      when: hasRequest,
      maxStops: 2,
      text: ({ data: { block }, node }: PhaseStep<Validator, AboutBlock>) =>
        `Slot ${block.slot} is ${node}’s turn, so it proposes BLOCK ${blockName(block.id)} with ${formatList(block.transactions.map(({ operation }) => commandText(operation)))}. Nothing is executed until the block is final.`,
    },
    vote: {
      maxStops: 2,
      subject: ({ data }: EmittedNote<Validator, Pick<Votes, 'vote'>>) => data.vote.target,
      when: ({ data, node, server }: EmittedNote<Validator, Pick<Votes, 'vote'>>) =>
        proposerOf(server) !== node &&
        (server.tree.get(data.vote.target)?.block.transactions.length ?? 0) > 0,
      text({ cluster, data, notes }: PhaseStep<Validator, Pick<Votes, 'vote'>>) {
        const voters = serversOf(
          loyalSteps(cluster, notes).filter((each) => each.data.vote.source === data.vote.source),
        );
        return voters.length === 0
          ? null
          : `${formatServers(voters, 'sends', 'send')} VOTE ${formatLink(data.vote)}, which links a justified checkpoint to the new block. Each vote is weighted by the voter’s deposit.`;
      },
    },
    justified: {
      notes: ['justified', 'skipped'],
      subject,
      maxStops: 2,
      when: (note: EmittedNote<Validator, AboutBlock>) =>
        !isFetched(note) &&
        note.server.justified.id === note.data.block.id &&
        (hasRequest(note) || note.data.block.height - note.before.justified.height >= STALL_BLOCKS),
      text: ({ data: { block, stake }, nodes }: PhaseStep<Validator, AboutBlock & Stake>) =>
        `Votes worth ${stake} of the ${stakeOf(block.deposits)} coins justify ${blockName(block.id)} at ${formatServers(nodes)}. Later votes can use it as their source.`,
    },
    'catch-up': {
      ...once,
      notes: ['finalised'],
      subject,
      when: (note: EmittedNote<Validator, AboutBlock>) =>
        isFetched(note) &&
        note.server.finalised.id === note.data.block.id &&
        note.server.finalised.height > note.before.finalised.height + 1,
      text: ({ data, node }: PhaseStep<Validator, AboutBlock>) =>
        `${node} receives the blocks and votes that it missed in a HISTORY. They prove that the chain up to ${blockName(data.block.id)} is final.`,
    },
    finalised: {
      subject,
      maxStops: 2,
      when: ({ before, data, server }: EmittedNote<Validator, AboutBlock>) =>
        server.finalised.id === data.block.id &&
        (before.store !== server.store ||
          data.block.height - before.finalised.height >= STALL_BLOCKS),
      text: ({ data, nodes, server }: PhaseStep<Validator, AboutBlock>) =>
        `${server.self.rules['casper/direct-child'] === false ? 'Without waiting for a second link,' : `A second round of votes links ${blockName(data.block.id)} to its direct child, so`} ${formatServers(nodes, 'finalises', 'finalise')} ${blockName(data.block.id)} and all blocks before it.`,
    },
    'rival-fork': {
      ...once,
      notes: ['finality-stalls'],
      when: ({ server }) => isOnRivalFork(server),
      text: ({ node, server }) =>
        `${node} follows a fork without its finalised checkpoint ${blockName(server.finalised.id)}. It never reverts that checkpoint, so it can finalise nothing on this fork.`,
    },
    'finality-stalls': {
      ...once,
      text({
        data,
        node,
        server: { head, self, tree },
      }: PhaseStep<Validator, AboutBlock & { lag: number }>) {
        const { deposits } = tree.get(head.parent)?.block ?? head;
        const voters = new Set(tree.get(head.parent)?.votes.map(({ validator }) => validator));
        return `${node} has ${data.lag} unjustified blocks in a row. ${blockName(head.parent)} got votes worth ${stakeOf(deposits, [...voters])} coins, and a link needs ${requiredStake(deposits, self.rules['casper/two-thirds'] !== false)} of the ${stakeOf(deposits)}.`;
      },
    },
    abstained: {
      ...once,
      text: ({ data: { earlier, vote }, node }: PhaseStep<Validator, Votes>) =>
        `${node} abstains: after its vote ${formatLink(earlier)}, the vote ${formatLink(vote)} would be a ${offenceOf(earlier, vote)}, which is a slashable offence.`,
    },
    'find-evidence': {
      ...once,
      subject: ({ data }: EmittedNote<Validator, Votes>) => data.vote.validator,
      text: ({ data: { earlier, vote }, node }: PhaseStep<Validator, Votes>) =>
        `${node} has received both ${formatLink(earlier)} and ${formatLink(vote)} from ${vote.validator}. Votes are signed, so this pair proves a ${offenceOf(earlier, vote)} to any validator.`,
    },
    slashed: {
      ...once,
      subject,
      text: ({ data, node }: PhaseStep<Validator, AboutBlock & Offenders>) =>
        `${node} puts the evidence into BLOCK ${blockName(data.block.id)}, which slashes the deposit of ${formatServers(data.offenders)} to 0.`,
    },
  },
};
