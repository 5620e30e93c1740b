import {
  compareBallots,
  defineNotes,
  formatCount,
  formatList,
  type NodeId,
} from '../../../kit/internal.ts';
import { type Phase, type QuorumSettings, quorumSize } from '../algorithm/quorums.ts';
import {
  type Command,
  type Configuration,
  commandLabel,
  commandText,
  type Pvalue,
  slotCount,
} from '../algorithm/slots.ts';

interface Ballot {
  readonly ballot: number;
}
/** A message's ballot, and the receiver's promise when it arrived. */
interface Comparison extends Ballot {
  readonly from: NodeId;
  readonly promised: number;
}
interface Promised extends Comparison {
  readonly fromSlot: number;
  readonly report: { readonly accepted: readonly Pvalue[]; readonly decided: readonly Pvalue[] };
}
interface Slot {
  readonly slot: number;
}
interface Proposed extends Slot {
  readonly command: Command;
}
/** The votes of one phase, and the acceptors whose votes count. */
export interface Votes {
  readonly voters: readonly NodeId[];
  readonly acceptors: readonly NodeId[];
  readonly quorums: QuorumSettings;
}
interface Suspicion {
  readonly unresponsive: readonly NodeId[];
}
interface Lease {
  readonly holder: NodeId | null;
}

const countVotes =
  (phase: Phase) =>
  ({ voters, acceptors, quorums }: Votes): string => {
    const counted = voters.filter((voter) => acceptors.includes(voter));
    if (quorums.quorums === 'grid') return `votes: ${counted.join(', ') || 'none'}`;
    const needed = quorumSize(phase, acceptors, quorums);
    return `${counted.length} of ${acceptors.length} ${counted.length < needed ? '<' : '≥'} ${needed}`;
  };

const chosen = {
  section: '§3',
  text: ({ command, slot, voters }: Proposed & Votes) =>
    `learns that ${commandText(command)} is chosen for slot ${slot}: ${formatList(voters)} accepted it`,
  values: countVotes(2),
} as const;

/** Emits one of the protocol's notes. */
export const note = defineNotes({
  'wait-for-lease': { values: ({ holder }: Lease) => `lease = ${holder ?? 'unknown'}` },
  'start-phase-1': {
    section: '§3',
    important: true,
    text: ({ ballot, fromSlot }: Ballot & { fromSlot: number }) =>
      `starts phase 1 with ballot ${ballot} for all slots from ${fromSlot} onwards`,
  },
  'phase-1-stalls': {
    section: '§3',
    outcome: 'blocked',
    text: ({ ballot }: Ballot) =>
      `cannot become the leader: no quorum promised ballot ${ballot} in time, so it tries a higher ballot`,
    callout: 'No quorum of promises',
  },
  'reject-ballot': {
    rule: 'multi-paxos/one-ballot-for-all-slots',
    text: ({ ballot, from, promised }: Comparison & { phase: 1 | 2 }) =>
      `rejects ${from}’s ballot ${ballot} because it has promised ballot ${promised}`,
    values: compareBallots,
    callout: ({ promised }: Comparison) => `Promised ballot ${promised}`,
  },
  'honour-lease': {
    rule: 'multi-paxos/refuse-under-lease',
    text: ({ from, holder }: Lease & { from: NodeId }) =>
      `ignores ${from}’s PREPARE because ${holder === null ? 'a lease from before its restart may still be valid' : `${holder} holds its lease`}`,
    callout: 'Lease not expired',
  },
  promise: {
    section: '§3',
    text: ({ ballot, from, fromSlot, report }: Promised) => {
      const slots = slotCount([...report.accepted, ...report.decided]);
      const commands = slots === 0 ? 'no commands' : formatCount(slots, 'command');
      return `promises ballot ${ballot} to ${from} and reports ${commands} from slot ${fromSlot} onwards`;
    },
    values: compareBallots,
  },
  'await-promises': { values: countVotes(1) },
  'become-leader': {
    quorum: ['promise'],
    section: '§3',
    outcome: 'elected',
    text: ({ ballot, voters }: Ballot & Votes) =>
      `becomes the leader in ballot ${ballot} with promises from ${formatList(voters)}`,
    values: countVotes(1),
  },
  redirect: { values: ({ leader }: { leader: NodeId | null }) => `leader = ${leader ?? 'none'}` },
  'queue-command': {},
  'read-under-lease': {
    rule: 'multi-paxos/refuse-under-lease',
    text: ({ client }: { client: NodeId }) =>
      `serves ${client}’s read locally because it holds the lease`,
    callout: 'Holds the lease',
  },
  'window-full': {
    values: ({ alpha, slot, slotOut }: Slot & { alpha: number; slotOut: number }) =>
      `${slot} ≥ ${slotOut} + ${alpha}`,
  },
  'propose-reported': {
    section: '§3',
    text: ({ ballot, command, slot }: Pvalue) =>
      `proposes ${commandText(command)} for slot ${slot} again, because it was accepted in ballot ${ballot}`,
    values: ({ ballot, command, slot }: Pvalue) =>
      `reported[${slot}] = (${ballot}, ${commandText(command)})`,
  },
  'fill-hole': {
    section: '§3',
    text: ({ slot }: Slot) => `proposes a no-op to fill the hole at slot ${slot}`,
    values: ({ slot, reportedUpTo }: Slot & { reportedUpTo: number }) =>
      `${slot} ≤ ${reportedUpTo}`,
  },
  propose: {
    section: '§3',
    text: ({ command, slot }: Proposed) => `proposes ${commandText(command)} for slot ${slot}`,
  },
  accept: {
    section: '§3',
    text: ({ ballot, command, slot }: Pvalue & Comparison) =>
      `accepts ${commandText(command)} for slot ${slot} in ballot ${ballot}`,
    values: compareBallots,
  },
  'await-acceptances': { values: countVotes(2) },
  choose: {
    ...chosen,
    quorum: ['accepted'],
    outcome: 'committed',
    label: ({ command }: Proposed) => `${commandLabel(command)} chosen`,
  },
  'choose-without-effect': { ...chosen, quorum: ['accepted'] },
  learn: {},
  execute: {
    rule: 'multi-paxos/execute-in-order',
    text: ({ first, last }: { first: number; last: number }) =>
      `executes ${first === last ? `slot ${first}` : `slots ${first} to ${last}`}`,
  },
  'wait-at-hole': {
    rule: 'multi-paxos/execute-in-order',
    text: ({ slot, slotOut }: Slot & { slotOut: number }) =>
      `learns the decision for slot ${slot} but cannot execute it before slot ${slotOut}`,
    callout: ({ slotOut }: { slotOut: number }) => `Hole at slot ${slotOut}`,
  },
  reconfigure: {
    values: ({ fromSlot, members }: Configuration) => `${members.join(', ')} from slot ${fromSlot}`,
  },
  restored: {
    section: 'van Renesse, §4.2',
    outcome: 'recovered',
    text: ({ slot }: Slot) => `installs a checkpoint of slots 1 to ${slot}`,
  },
  'request-catch-up': {
    values: ({ slotOut, decidedUpTo }: { slotOut: number; decidedUpTo: number }) =>
      `${slotOut} ≤ ${decidedUpTo}`,
  },
  'proposal-stalls': {
    section: '§3',
    text: ({ command, slot }: Proposed) =>
      `has no quorum for ${commandText(command)} in slot ${slot} yet and retransmits it`,
    outcome: 'blocked',
    label: ({ command }: Proposed) => `${commandLabel(command)} waits`,
    values: countVotes(2),
    callout: 'No quorum yet',
  },
  'wake-auxiliaries': {
    rule: 'multi-paxos/wake-auxiliaries',
    outcome: 'suspected',
    label: ({ unresponsive }: Suspicion) => `${unresponsive.join(', ')} suspected`,
    text: ({ unresponsive }: Suspicion) =>
      `suspects ${formatList(unresponsive)}, activates the auxiliaries and starts a reconfiguration`,
  },
  'retry-at-once': {
    rule: 'multi-paxos/back-off',
    text: ({ ballot }: Ballot) =>
      `is preempted by ballot ${ballot} and immediately tries a higher one`,
  },
  'step-down': {
    section: '§3',
    important: true,
    text: ({ ballot, wasLeader }: Ballot & { wasLeader: boolean }) =>
      `${wasLeader ? 'steps down' : 'abandons phase 1'} because ballot ${ballot} is higher than its own`,
  },
  superseded: {
    section: '§3',
    important: true,
    text: 'steps down because another leader has decided slots that it did not know about',
  },
});
