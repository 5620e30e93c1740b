import {
  type EmittedNote,
  formatCount,
  formatList,
  formatServers,
  type NodeId,
  type PhaseStep,
  seconds,
  type TypedPhases,
} from '../../../kit/internal.ts';
import { ifSound } from '../../families/agreement/narration.ts';
import { type Entry, formatEntry, primaryOf, type Replica } from '../algorithm/state.ts';
import { charts } from './charts.ts';
import { condition, fate } from './endings.ts';

interface Logged {
  readonly entry: Entry;
  readonly opNumber: number;
}
type Step<Data = unknown> = PhaseStep<Replica, Data>;

const view = ({ server }: EmittedNote<Replica>): number => server.view;
const opNumber = ({ data }: EmittedNote<Replica, Logged>): number => data.opNumber;

/** Normal operation, view change, recovery, state transfer and reconfiguration. */
export const phases: TypedPhases<Replica> = {
  charts,
  fate,
  condition,
  horizonMicros: seconds(6),
  play: { prepare: 'whole', commit: 'brief' },
  stops: {
    prepare: {
      subject: opNumber,
      text: ({ data, node, server }: Step<Logged>) =>
        `The primary ${node} logs ${formatEntry(data.entry)} as operation ${data.opNumber} and sends PREPARE.${ifSound(server, 'It may not reply until a quorum has logged it.')}`,
    },
    'prepare-ok': {
      subject: opNumber,
      text: ({ data, nodes }: Step<Logged>) =>
        `${formatServers(nodes, 'logs', 'log')} operation ${data.opNumber} and ${nodes.length > 1 ? 'reply' : 'replies'} PREPAREOK. A backup executes it only once the primary says that it is committed.`,
    },
    commit: {
      notes: ['commit', 'commit-read'],
      subject: opNumber,
      text: ({ data, node }: Step<Logged & { count: number }>) =>
        `${node} commits and executes ${formatEntry(data.entry)}, which ${formatCount(data.count, 'replica is', 'replicas are')} known to have logged. Its next PREPARE or COMMIT tells the backups.`,
    },
    'suspect-primary': {
      election: 'start',
      failure: () => ['View change failed', 'no STARTVIEW arrived in time'],
      subject: view,
      text: ({ data, nodes, server }: Step<{ suspect: NodeId }>) =>
        `${formatServers(nodes, 'times', 'time')} out on ${data.suspect} and ${nodes.length > 1 ? 'send' : 'sends'} STARTVIEWCHANGE for view ${server.view}. The view number names the next primary, ${primaryOf(server)}.`,
    },
    'do-view-change': {
      election: 'step',
      subject: view,
      text: ({ nodes, server }: Step) =>
        `Primaries take turns, so ${formatServers(nodes, 'sends its log', 'send their logs')} to ${primaryOf(server)}. A replica sends DOVIEWCHANGE once a quorum has left the old view.`,
    },
    elected: {
      notes: ['view-started'],
      subject: view,
      text: ({ data, node, server }: Step<{ source: NodeId }>) =>
        `${node} starts view ${server.view}, and sends ${data.source === node ? 'its own' : `${data.source}’s`} log in STARTVIEW.${ifSound(server, 'The most recent log of a quorum contains every committed operation.')}`,
    },
    'start-recovery': {
      text: ({ nodes }: Step) =>
        `${formatServers(nodes, 'has lost its log and sends', 'have lost their logs and send')} RECOVERY. A replica that has forgotten what it acknowledged must not join a quorum.`,
    },
    recovered: {
      text: ({ data, nodes }: Step<{ needed: number; view: number }>) =>
        `After replies from at least ${data.needed} replicas, ${formatServers(nodes, 'copies', 'copy')} the log of the primary of view ${data.view}, and can take part again.`,
    },
    'missed-view': {
      subject: view,
      text: ({ nodes, server }: Step) =>
        `${formatServers(nodes, 'hears', 'hear')} from view ${server.view} without being up to date in it, and must fetch the log of its primary ${primaryOf(server)} with GETSTATE. It replaces any entries that are not known to be committed.`,
    },
    'detect-gap': {
      maxStops: 1,
      text: ({ nodes }: Step) =>
        `${formatServers(nodes, 'finds', 'find')} that the primary’s log is longer, and must fetch the missing operations with GETSTATE.`,
    },
    'epoch-started': {
      subject: ({ server }) => server.configuration.epoch,
      text: ({ nodes, server: { configuration } }: Step) =>
        `The reconfiguration is committed, so ${formatServers(nodes, 'moves', 'move')} to epoch ${configuration.epoch}, whose members are ${formatList(configuration.members)}.`,
    },
  },
  skippedNotes: ['primary-deposed'],
};
