import type { MessageDuringWait, RequestWaitBreakdown } from '../../../narration/waits.ts';
import type { NodeId } from '../../../sim/data/identifiers.ts';
import { milliseconds } from '../../../sim/data/time.ts';

/**
 * Returns the wait for a write that the primary, n1, stores and then sends to its backups. It is built from the
 * exercise's numbers, because no protocol in the library waits for an arbitrary number of backups.
 * @param tripsMillis the round trips to n2, n3 and so on
 * @param awaited the number of acknowledgements that n1 needs, at least one
 */
export const writeWait = (
  diskMillis: number,
  tripsMillis: readonly number[],
  awaited: number,
  down?: NodeId,
): RequestWaitBreakdown => {
  const storedMicros = milliseconds(diskMillis);
  const backups = tripsMillis.map((trip, index) => ({
    id: `n${index + 2}`,
    reachedMicros: storedMicros + milliseconds(trip / 2),
    ackedMicros: storedMicros + milliseconds(trip),
  }));
  const counted = backups
    .filter(({ id }) => id !== down)
    .sort((one, other) => one.ackedMicros - other.ackedMicros)
    .slice(0, awaited);
  const micros = counted.at(-1)?.ackedMicros ?? storedMicros;
  const messages = backups.flatMap(({ ackedMicros, id, reachedMicros }): MessageDuringWait[] => {
    const role = ackedMicros === micros ? 'critical' : ackedMicros < micros ? 'counted' : 'late';
    const shared = { role, status: 'delivered', progress: 1, isDelayed: false } as const;
    const there = { id: `n1>${id}#1`, from: 'n1', to: id, label: 'write' };
    const back = { id: `${id}>n1#1`, from: id, to: 'n1', label: 'ack' };
    const write = { ...shared, ...there, fromMicros: storedMicros, toMicros: reachedMicros };
    if (id === down) return [{ ...write, role: 'other', status: 'lost' }];
    return [
      { ...write, role: role === 'late' ? 'other' : role },
      { ...shared, ...back, fromMicros: reachedMicros, toMicros: ackedMicros },
    ];
  });
  const path = messages.filter(({ role }) => role === 'critical');
  return {
    request: {
      id: 'c1#1',
      client: 'c1',
      operation: { kind: 'put', key: 'x', value: '1' },
      invokedAtMicros: 0,
      completedAtMicros: micros,
      outcome: 'ok',
      result: null,
      reason: null,
      answeredBy: 'n1',
      invokedByEvent: 0,
      completedByEvent: null,
    },
    status: 'answered',
    micros,
    steps: [
      { kind: 'disk', node: 'n1', fromMicros: 0, toMicros: storedMicros },
      ...path.map(
        ({ fromMicros, id, to, toMicros }) =>
          ({ kind: 'servers', message: id, node: to, fromMicros, toMicros }) as const,
      ),
    ],
    parts: [
      { kind: 'servers', micros: micros - storedMicros },
      { kind: 'disk', micros: storedMicros },
    ],
    messageDelays: path.length,
    origin: null,
    messages,
    quorums: [
      {
        node: 'n1',
        atMicros: micros,
        members: counted.map(({ id }) => id),
        counts: [{ have: awaited, total: backups.length }],
      },
    ],
    outages: down ? [{ node: down, status: 'down', fromMicros: 0, toMicros: null }] : [],
    elections: [],
    skips: [],
    spread: null,
    nodes: ['n1', ...backups.map(({ id }) => id)].map((id) => ({ id, region: null })),
  };
};
