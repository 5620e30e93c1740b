import {
  type EmittedNote,
  formatServers,
  type NodeId,
  type PhaseStep,
  seconds,
  type TypedPhases,
} from '../../../kit/internal.ts';
import { MECHANISMS } from '../algorithm/methods.ts';
import type { Access, Cause, Lock, Server, Version } from '../algorithm/state.ts';
import { charts, subject } from './charts.ts';
import { condition, fate } from './endings.ts';
import { formatAccess, formatCause, formatHolders, formatRead, formatVersions } from './notes.ts';

type Note<Data = unknown> = EmittedNote<Server, { name: string; access: Access } & Data>;
type Read = Note<{ versions: readonly Version[]; isLocked: boolean }>;
type Write = Note<{ version: Version; isLocked: boolean }>;

const explainRead = ({ data: { access, isLocked, versions }, server: { self } }: Read): string => {
  const { name } = access.transaction;
  const dirty = versions.find(
    ({ committedAt, writer }) => committedAt === null && writer?.name !== name,
  );
  if (dirty) return `This is a dirty read, because ${dirty.writer?.name} has not committed here`;
  if (isLocked) return `A read lock keeps writers away from what it read until ${name} ends`;
  if (self.parameters.method === 'timestamp-ordering')
    return 'It records the read timestamp, to recognise a late write by an older transaction';
  return MECHANISMS[self.parameters.method].reads === 'snapshot' &&
    self.rules['concurrency-control/snapshot'] !== false
    ? `It needs no lock, because ${name} sees the snapshot from when it began`
    : `It keeps no lock, so the data may change before ${name} ends`;
};

const explainWrite = ({ data: { isLocked, version } }: Write): string => {
  if (version.position === null)
    return 'in a private buffer, which other transactions cannot see before the commit';
  return isLocked
    ? 'under a write lock, which makes other writers wait until the transaction ends'
    : 'without keeping a lock, so another transaction can overwrite it before the commit';
};

const explainCommit = ({ parameters: { method }, rules }: Server['self']): string => {
  if (method === 'optimistic' && rules['concurrency-control/validate'] !== false)
    return 'Validation passes: no key that it read has had a write committed since it began';
  return method === 'snapshot-isolation' && rules['concurrency-control/first-writer-wins'] !== false
    ? 'No concurrent transaction has committed a key that it wrote, and its reads are not checked'
    : 'It validates nothing now, and relies on the checks that each read and write has passed';
};

/** The phases of one step of a transaction. */
export const phases: TypedPhases<Server> = {
  charts,
  fate,
  condition,
  horizonMicros: seconds(5),
  commonStops: [],
  play: {
    commit: 'whole',
    read: 'whole',
    write: 'brief',
    wait: 'brief',
    reject: 'brief',
    abort: 'brief',
    forward: 'skip',
  },
  stops: {
    forward: {
      subject,
      text: ({ data, node }: Note<{ servers: readonly NodeId[] }>) =>
        `The manager ${node} sends ${formatAccess(data.access)} to ${formatServers(data.servers)}, where the data and any locks on it are kept.`,
    },
    read: {
      subject: (note: Read) => `${subject(note)} ${note.node}`,
      text: (note: Read) =>
        `${note.node} reads ${formatRead(note.data)} for ${subject(note)}. ${explainRead(note)}.`,
    },
    write: {
      subject: ({ data }: Write) => data.version.writer?.name ?? '',
      text: (note: Write) =>
        `${note.node} writes ${formatVersions([note.data.version])} for ${note.data.version.writer?.name} ${explainWrite(note)}.`,
    },
    wait: {
      subject,
      text: ({ data, node }: Note<{ locks: readonly Lock[] }>) =>
        `${node} delays ${formatAccess(data.access)}, because ${formatHolders(data.locks)}. It reports this wait to the manager.`,
    },
    reject: {
      subject,
      text: ({ data, node }: Note<{ cause: Cause }>) =>
        `${node} rejects ${formatAccess(data.access)}, because ${formatCause(data.access.transaction.name, data.cause)}.`,
    },
    commit: {
      subject,
      text: ({ data, node, server }: Note) =>
        `${node} commits ${data.name}. ${explainCommit(server.self)}.`,
    },
    abort: {
      subject,
      text: ({ data, node }: Note<{ cause: Cause }>) =>
        `${node} aborts ${data.name}, because ${formatCause(data.name, data.cause)}.`,
    },
    release: {
      subject,
      text: ({ data, nodes }: PhaseStep<Server, { name: string }>) =>
        `${formatServers(nodes, 'releases', 'release')} ${data.name}’s locks only now that it has ended, so conflicting steps can proceed.`,
    },
  },
};
