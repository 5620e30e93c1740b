import { defineProperties } from '../../../kit/internal.ts';
import { cite } from '../paper.ts';

/** The title, source and claim of each property. */
export const statements = defineProperties('multi-paxos', cite, {
  agreement: {
    cases: { noun: 'decision' },
    title: 'Agreement',
    section: '§3: the state machines execute the same sequence',
    claim: 'No two servers decide different commands for the same slot.',
  },
  'no-gaps': {
    cases: { noun: 'executed command' },
    title: 'In-order execution',
    isInternal: true,
    section: '§3: command 136 is executed after command 135',
    claim: 'A replica executes slots in order and skips none.',
  },
  'chosen-for-good': {
    cases: { noun: 'decision' },
    title: 'Chosen commands are final',
    isInternal: true,
    section: '§2.2, P2b; §3',
    claim:
      'Once a command is chosen for a slot, every higher-ballot proposal for that slot has the same command.',
  },
  'one-command-a-ballot': {
    cases: { noun: 'proposal' },
    title: 'One command per ballot and slot',
    isInternal: true,
    section: '§2.2; van Renesse, A4',
    claim: 'A ballot proposes at most one command for each slot.',
  },
  'window-respected': {
    cases: { noun: 'proposal' },
    title: 'Bounded window',
    isInternal: true,
    section: '§3: a leader can get α commands ahead',
    claim: 'No leader proposes for slot i + α before executing slot i.',
  },
  'no-hole-left': {
    cases: { noun: 'proposal' },
    title: 'Holes are filled',
    isInternal: true,
    section: '§3: commands 136 and 137',
    claim: 'A leader proposes for a slot only after proposing for every earlier undecided slot.',
  },
  'one-configuration-a-slot': {
    cases: { noun: 'proposal' },
    title: 'One configuration per slot',
    isInternal: true,
    section: '§3: the servers that execute instance i + α',
    claim: 'All proposals for a slot use the same set of acceptors.',
  },
  'lease-exclusive': {
    cases: { noun: 'read under a lease', plural: 'reads under a lease' },
    title: 'Lease exclusivity',
    section: '§3; Paxos Made Live, §5.2',
    claim:
      'No leader serves a lease read after its configuration, or a later one, has elected a new leader.',
  },
  'somebody-can-be-served': {
    title: 'Liveness',
    section: '§3',
    claim:
      'While a server can exchange messages with a quorum of every configuration in use, a working leader emerges within ten maximum leader timeouts.',
  },
  'command-decided': {
    title: 'A command is decided',
    section: '§3',
    claim: 'A client’s command is decided in some slot.',
  },
  'hole-seen': {
    title: 'A hole in the log',
    section: '§3: commands 138 and 139 are known, 136 and 137 are not',
    claim: 'A replica learns a slot’s decision before that of an earlier slot.',
  },
  'command-recovered': {
    title: 'A new leader recovers a command',
    section: '§3: commands 135 and 140',
    claim: 'A leader proposes a command that was accepted under an earlier ballot.',
  },
  'command-decided-twice': {
    title: 'A command is decided twice',
    section: '§3',
    claim: 'The same client request is chosen in two slots.',
  },
  'read-by-lease': {
    title: 'A lease read',
    section: 'Paxos Made Live, §5.2',
    claim: 'The leader serves a read without contacting other servers.',
  },
  restored: {
    title: 'A checkpoint is installed',
    section: 'van Renesse, §4.2',
    claim: 'A lagging replica catches up from another replica’s checkpoint.',
  },
  preempted: {
    title: 'A ballot is preempted',
    section: '§3',
    claim: 'An acceptor rejects a ballot below the one that it has promised.',
  },
});
