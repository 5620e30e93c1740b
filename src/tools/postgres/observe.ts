import { setTimeout } from 'node:timers/promises';
import { isAccess, type Schedule, type ScheduleStep } from '../../check/schedules/schedule.ts';
import type { ScheduleStepResult } from '../../scenario/schedules/play-schedule.ts';
import { initialValuesOf } from '../../scenario/schedules/schedule-scenario.ts';
import type { Connection } from './connection.ts';

const TABLE = 'quorate_schedule';
const SUCCESS = '00000';
/** A serialization failure, a deadlock, and a statement in a transaction that has had either. */
const ABORTS = ['40001', '40P01', '25P02'];
const DEADLOCK = '40P01';

/** A connection, its backend's process ID, and its progress in a schedule. */
interface Client {
  readonly connection: Connection;
  readonly pid: string;
  done: Promise<void>;
  /** The indexes of the steps that have been submitted and not answered. */
  readonly pending: number[];
  hasFailed: boolean;
  /** The index of the step that was a deadlock's victim, whose wait is too short to be seen. */
  victim?: number;
}

const perform = async (client: Client, step: ScheduleStep, index: number): Promise<string> => {
  const run = async (statement: string): Promise<readonly string[]> => {
    const { rows, state } = await client.connection.query(statement);
    if (state === DEADLOCK) client.victim = index;
    if (ABORTS.includes(state)) client.hasFailed = true;
    else if (state !== SUCCESS) throw new Error(`${statement} failed with ${state}.`);
    return rows;
  };
  if (!isAccess(step)) {
    if (step.kind !== 'begin') await run(step.kind);
    return client.hasFailed && step.kind === 'commit' ? 'fail' : 'ok';
  }
  const { key, kind, lastKey, value = index + 1 } = step;
  if (kind === 'read') {
    const column = key === lastKey ? 'value' : "key || '=' || value";
    const rows = await run(
      `select ${column} from ${TABLE} where key between '${key}' and '${lastKey}' order by key`,
    );
    return client.hasFailed ? 'fail' : rows.join(' ') || 'none';
  }
  const updated = await run(
    `update ${TABLE} set value = '${value}' where key = '${key}' returning key`,
  );
  if (updated.length === 0)
    await run(
      `insert into ${TABLE} values ('${key}', '${value}') on conflict (key) do update set value = '${value}'`,
    );
  return client.hasFailed ? 'fail' : 'ok';
};

/** Waits until every submitted step has ended or is blocked, with no deadlock left. Returns the blocked steps. */
const settle = async (
  observer: Connection,
  clients: readonly Client[],
): Promise<readonly number[]> => {
  for (let isConfirmed = false; ; ) {
    await setTimeout(isConfirmed ? 15 : 2);
    const busy = clients.filter(({ pending }) => pending.length > 0);
    if (busy.length === 0) return [];
    const { rows } = await observer.query(
      `select count(*) from unnest('{${busy.map(({ pid }) => pid)}}'::int[]) pid where pg_blocking_pids(pid) <> '{}'`,
    );
    const areBlocked = Number(rows[0]) === busy.length;
    if (areBlocked && isConfirmed) return busy.flatMap(({ pending }) => pending[0] ?? []);
    isConfirmed = areBlocked;
  }
};

/** Runs a schedule with a connection for each of T1, T2 and so on, and returns the result of each step. */
export const observe = async (
  [observer, ...connections]: readonly [Connection, ...Connection[]],
  schedule: Schedule,
  level: string,
): Promise<readonly ScheduleStepResult[]> => {
  await observer.query(`create table if not exists ${TABLE} (key text primary key, value text)`);
  await observer.query(`delete from ${TABLE}`);
  for (const [key, value] of initialValuesOf(schedule))
    await observer.query(`insert into ${TABLE} values ('${key}', '${value}')`);
  const clients: Client[] = [];
  for (const connection of connections) {
    // Each waiter looks for a deadlock once, so with a short delay the one that closes a cycle finds it.
    await connection.query("set deadlock_timeout = '1ms'");
    const [pid = ''] = (await connection.query('select pg_backend_pid()')).rows;
    await connection.query(`begin isolation level ${level}`);
    clients.push({ connection, pid, done: Promise.resolve(), pending: [], hasFailed: false });
  }
  const results = schedule.map(() => ({ reply: 'blocked', hasWaited: false }));
  for (const [index, step] of schedule.entries()) {
    const client = clients[step.transaction - 1];
    if (client === undefined) throw new Error(`There is no connection for T${step.transaction}.`);
    client.pending.push(index);
    client.done = client.done.then(async () => {
      Object.assign(results[index] ?? {}, { reply: await perform(client, step, index) });
      client.pending.shift();
    });
    for (const blocked of await settle(observer, clients))
      Object.assign(results[blocked] ?? {}, { hasWaited: true });
  }
  for (const { connection } of clients) await connection.query('rollback');
  return results.map((result, index) =>
    clients.some(({ victim }) => victim === index) ? { ...result, hasWaited: true } : result,
  );
};
