import type { ParameterValue } from '../../sim/protocol/protocol-setup.ts';
import type { DesignProtocol, LearnerDesign } from './problem.ts';

/** A choice within a protocol. In the setup line, the value's label follows the mode's. */
export interface DesignMode {
  /** The protocol's parameter. */
  readonly name: string;
  readonly label: string;
  /** The first is the default, unless another is named. */
  readonly values: readonly { readonly value: ParameterValue; readonly label: string }[];
  readonly usual?: ParameterValue;
}

/** A protocol as a design problem offers it. */
export interface DesignOption {
  readonly title: string;
  /** A one-line description of the protocol. */
  readonly summary: string;
  /** Whether the learner chooses the first leader's region, or the servers' order decides their roles or their keys. `rolesOf` allows for the modes. */
  readonly roles: 'leader' | 'order' | 'ring' | 'none';
  /** Whether its reads are linearizable in every offered mode. */
  readonly isLinearizable: boolean;
  readonly modes: readonly DesignMode[];
}

const choice = (name: string, label: string, values: Record<string, string>): DesignMode => ({
  name,
  label,
  values: Object.entries(values).map(([value, text]) => ({ value, label: text })),
});

const toggle = (name: string, label: string, off: string, on: string): DesignMode => ({
  name,
  label,
  values: [
    { value: false, label: off },
    { value: true, label: on },
  ],
});

const count = (name: string, usual: number): DesignMode => ({
  name,
  label: `${name} =`,
  usual,
  values: [1, 2, 3, 4, 5, 6, 7].map((value) => ({ value, label: String(value) })),
});

/** The protocols of a design, and the modes that matter to one. */
export const DESIGN_OPTIONS: Readonly<Record<DesignProtocol, DesignOption>> = {
  'primary-backup': {
    title: 'Primary/backup',
    summary:
      'One primary takes all writes and copies them to backups. If it fails, a backup takes over.',
    roles: 'order',
    isLinearizable: false,
    modes: [
      choice('acknowledge', 'Wait for', {
        majority: 'a majority',
        none: 'no backup',
        one: 'one backup',
        all: 'all backups',
      }),
      choice('failover', 'Failover by', {
        election: 'election',
        order: 'fixed order',
        controller: 'a controller',
      }),
      { ...count('minInSync', 2), label: 'Minimum in sync' },
      toggle('backupReads', 'Reads at', 'the primary', 'any server'),
    ],
  },
  'chain-replication': {
    title: 'Chain replication',
    summary:
      'A write passes through every replica from head to tail. The last server is a master that repairs the chain.',
    roles: 'order',
    isLinearizable: true,
    modes: [choice('reads', 'Reads at', { tail: 'the tail', apportioned: 'any replica (CRAQ)' })],
  },
  raft: {
    title: 'Raft',
    summary: 'A majority elects a leader, which commits each write once a majority has stored it.',
    roles: 'leader',
    isLinearizable: true,
    modes: [
      choice('reads', 'Reads', {
        log: 'through the log',
        index: 'by ReadIndex',
        lease: 'under a lease',
      }),
    ],
  },
  zab: {
    title: 'Zab',
    summary:
      'A leader commits each write at a majority, and every server answers reads from its own copy.',
    roles: 'leader',
    isLinearizable: false,
    modes: [toggle('syncBeforeRead', 'Reads', 'from the local copy', 'after a sync')],
  },
  abd: {
    title: 'ABD',
    summary: 'There is no leader. Each write and read makes two round trips to a majority.',
    roles: 'none',
    isLinearizable: true,
    modes: [toggle('shortReads', 'Reads write back', 'always', 'only if replicas differ')],
  },
  'multi-master': {
    title: 'Multi-master',
    summary:
      'A master saves a write alone and passes it on later, so concurrent writes can conflict.',
    roles: 'order',
    isLinearizable: false,
    modes: [
      choice('masters', 'Writes at', { all: 'every server', two: 'the first two servers' }),
      choice('conflicts', 'In a conflict', {
        'last-writer-wins': 'the last writer wins',
        'keep-both': 'keep both',
      }),
    ],
  },
  dynamo: {
    title: 'Dynamo',
    summary: 'Each key has N replicas on a ring. A write waits for W of them, and a read for R.',
    roles: 'ring',
    isLinearizable: false,
    modes: [
      count('N', 3),
      count('R', 2),
      count('W', 2),
      choice('quorum', 'Quorum', { sloppy: 'sloppy', strict: 'strict' }),
      choice('versions', 'In a conflict', { dotted: 'keep both', lww: 'the last writer wins' }),
    ],
  },
};

type ChosenMode = DesignMode & { readonly value: ParameterValue };

const findValue = (modes: readonly ChosenMode[], name: string): ParameterValue | undefined =>
  modes.find((mode) => mode.name === name)?.value;

const atMost = (mode: ChosenMode, most: number): ChosenMode => ({
  ...mode,
  values: mode.values.slice(0, most),
  value: Math.min(Number(mode.value), most),
});

/** Fits a mode to the other modes and the size, or leaves it out if it has no effect. */
const fitMode = (mode: ChosenMode, all: readonly ChosenMode[], size: number): ChosenMode | [] => {
  const hasController = findValue(all, 'failover') === 'controller';
  const waits = findValue(all, 'acknowledge') !== 'none';
  switch (mode.name) {
    case 'acknowledge': {
      // With a controller, a primary that waits at all waits for every in-sync replica.
      const waiting = { value: waits ? mode.value : 'majority', label: 'all in-sync replicas' };
      const values = [waiting, ...mode.values.filter(({ value }) => value === 'none')];
      return hasController ? { ...mode, values } : mode;
    }
    case 'minInSync':
      return hasController && waits ? atMost(mode, size - 1) : [];
    case 'N':
      return atMost(mode, size);
    case 'R':
    case 'W':
      return atMost(mode, Math.min(size, Number(findValue(all, 'N'))));
    default:
      return mode;
  }
};

/** Lists the modes that matter to a design, each with its present value and only the values that fit. */
export const modesOfDesign = ({
  modes,
  protocol,
  servers,
}: LearnerDesign): readonly ChosenMode[] => {
  const chosen = DESIGN_OPTIONS[protocol].modes.map((mode) => ({
    ...mode,
    value:
      mode.values.find(({ value }) => value === modes[mode.name])?.value ??
      mode.usual ??
      mode.values[0]?.value ??
      '',
  }));
  return chosen.flatMap((mode) => fitMode(mode, chosen, servers.length));
};

/** Returns what distinguishes a design's servers. Their order does not if all are masters, or all store every key. */
export const rolesOf = (design: LearnerDesign): DesignOption['roles'] => {
  const modes = modesOfDesign(design);
  return findValue(modes, 'masters') === 'all' || findValue(modes, 'N') === design.servers.length
    ? 'none'
    : DESIGN_OPTIONS[design.protocol].roles;
};
