import {
  defineWhyNot,
  describeObstacles,
  describeValues,
  explainWait,
  formatList,
  messageDescriber,
  narrator,
  nodeDescription,
  type Protocol,
} from '../../../kit/internal.ts';
import { nameServedKeys } from '../../families/stores/served-keys.ts';
import { formatRange, homeOf, MANAGER } from '../algorithm/keys.ts';
import { globalWaits } from '../algorithm/manager.ts';
import { databaseNode } from '../algorithm/node.ts';
import type { Lock, Message, Report, Server } from '../algorithm/state.ts';
import { blockersOf } from '../algorithm/waits.ts';
import { cite, rules } from '../paper.ts';
import { formatAccess, formatHolders, formatVersions } from './notes.ts';

const namesOf = (items: readonly Pick<Lock, 'transaction'>[]): readonly string[] => [
  ...new Set(items.map(({ transaction }) => transaction.name)),
];

const formatLock = (lock: Lock): string =>
  `${lock.transaction.name} ${lock.isExclusive ? 'write' : 'read'} ${formatRange(lock)}`;

/** Says in a few words what is going on at a server. */
const detailOf = ({ active, locks, queue, versions }: Server): string | undefined => {
  const [waiting, holders] = [namesOf(queue), namesOf(locks)];
  if (waiting.length > 0) return `${waiting.join(', ')} ${waiting.length === 1 ? 'waits' : 'wait'}`;
  if (holders.length > 0) return `locked by ${holders.join(', ')}`;
  const uncommitted = versions.findLast(({ committedAt }) => committedAt === null);
  if (uncommitted !== undefined) return `${formatVersions([uncommitted])} uncommitted`;
  return active.length > 0 ? `${active.map(({ name }) => name).join(', ')} open` : undefined;
};

/** Describes a server by its committed values, its locks and its transactions. */
export const describeNode: Protocol['describeNode'] = (state) => {
  const server = databaseNode.of(state);
  const { active, ended, locks, queue, self, versions } = server;
  const committed = versions.filter(({ committedAt }) => committedAt !== null);
  const uncommitted = versions.filter(({ committedAt }) => committedAt === null);
  const values = new Map(committed.map(({ key, value }) => [key, value]));
  const isManager = self.id === MANAGER;
  const last = ended.at(-1);
  return nodeDescription({
    role: isManager ? 'Manager' : 'Data server',
    ...(locks.length > 0 && { tone: 'active' }),
    belief: isManager
      ? `runs ${formatList(active.map(({ name }) => name)) || 'no transaction'}`
      : `holds locks for ${formatList(namesOf(locks)) || 'no transaction'}`,
    ...describeValues(values),
    detail: detailOf(server),
    replica: undefined,
    stores: Object.fromEntries(values),
    pendingWrites: uncommitted,
    fields: {
      open:
        active.map(({ name, timestamp }) => `${name} (timestamp ${timestamp})`).join(', ') || null,
      'last ended': last ? `${last.name} ${last.status}` : null,
      'waits for':
        globalWaits(server)
          .map(({ holder, waiter }) => `${waiter} → ${holder}`)
          .join(', ') || null,
      locks: locks.map(formatLock).join(', ') || null,
      waiting: namesOf(queue).join(', ') || null,
      uncommitted: formatVersions(uncommitted) || null,
    },
  });
};

const reportStyle = ({ results: [result], victims: [victim], waits }: Report) => {
  if (victim !== undefined) return ['refusal', `abort ${victim.name}`] as const;
  const wait = waits.at(-1);
  if (result === undefined)
    return wait === undefined
      ? (['acknowledgement', 'done'] as const)
      : (['refusal', `${wait.waiter} waits for ${wait.holder}`] as const);
  const { transaction, type } = result.access;
  const text = type === 'write' ? 'written' : formatVersions(result.versions) || 'nothing';
  return ['acknowledgement', `${transaction.name}: ${text}`] as const;
};

export const describeMessage = messageDescriber<Message>({
  read: (access) => ['vote', `${access.transaction.name}: READ ${formatRange(access)}`],
  write: ({ key, transaction, value }) => ['data', `${transaction.name}: WRITE ${key}=${value}`],
  commit: ({ transaction }) => ['commit', `COMMIT ${transaction.name}`],
  abort: ({ transaction }) => ['refusal', `ABORT ${transaction.name}`],
  report: reportStyle,
});

/** Only the manager's side of a partition runs transactions, and only on the keys that it can reach. */
export const describePart: Protocol['describePart'] = (size, total, live = [], _rulesOff, keys) => {
  if (size === total) return { able: true, text: 'can serve every key', brief: 'available' };
  if (!live.some((state) => databaseNode.of(state).self.id === MANAGER))
    return { able: false, text: 'has no transaction manager', brief: 'no manager' };
  if (size === 1)
    return {
      able: 'partly',
      text: 'can begin and end transactions, but has no data',
      brief: 'no data',
    };
  return nameServedKeys(
    { able: 'partly', text: 'can serve only the keys that it stores', brief: 'some keys' },
    'serve',
    keys,
    (key) => live.map(databaseNode.of).some(({ self }) => homeOf(self, key) === self.id),
  );
};

export const narrate = narrator(rules, cite, {
  joinsNotes: true,
  onRestart: () => ({ text: 'restarts from its log, and its open transactions continue' }),
});

/** Explains what the steps at a server are waiting for. */
export const whyNot = defineWhyNot(databaseNode.read, (server, around) => [
  ...server.queue.map((access) => ({
    ...explainWait(
      `Why does ${around.id} delay ${formatAccess(access)}?`,
      formatHolders(blockersOf(server.self.parameters, server, access)),
    ),
    statement: `for another transaction, to run ${formatAccess(access)}`,
  })),
  ...server.active.flatMap(({ name, step }) => {
    if (step === null) return [];
    const wait = globalWaits(server).find(({ waiter }) => waiter === name);
    return {
      ...explainWait(
        `Why has ${around.id} not answered ${formatAccess(step.access)}?`,
        wait === undefined
          ? `it needs ${formatList(step.awaited)}, and ${describeObstacles(step.awaited, around)}`
          : `${name} waits for ${wait.holder}’s lock on ${wait.key}`,
      ),
      statement: `for the result of ${formatAccess(step.access)}`,
      peers: step.awaited,
    };
  }),
]);
