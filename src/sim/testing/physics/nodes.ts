import type { AnyEffect } from '../../machine/effect.ts';
import type { EventRecord, InterventionRecord } from '../../run/record.ts';
import type { DiskSettings } from '../../scenario/intervention.ts';
import type { Scenario } from '../../scenario/scenario.ts';

/** Records that a law was broken, and by what. */
export type Report = (law: string, subject: string) => void;

type Span = readonly [earliest: number, latest: number];

interface Machine {
  status: 'up' | 'paused' | 'down';
  resumedAtMicros: number;
  /** Its clock showed `localMicros` at `atMicros`. Jumps are left out, because they move no timer. */
  clock: { readonly rate: number; readonly atMicros: number; readonly localMicros: number };
  disk: Partial<DiskSettings>;
  /** When each timer may fire, on that clock. */
  readonly timers: Map<string, Span>;
  /** When each disk write may end, and the number of messages that wait for it. */
  writes: { readonly span: Span; heldCount: number }[];
}

/** A timer is rounded to a microsecond at each change of its clock's rate. */
const ROUNDING_MICROS = 20;

const localMicrosOf = ({ clock }: Machine, atMicros: number): number =>
  clock.localMicros + (atMicros - clock.atMicros) * clock.rate;

/** The laws of nodes: only a running one acts, timers follow its clock, and messages wait for its disk. */
export class NodeLaws {
  readonly #machines = new Map<string, Machine>();
  readonly #scenario: Scenario;
  readonly #report: Report;

  constructor(scenario: Scenario, report: Report) {
    [this.#scenario, this.#report] = [scenario, report];
  }

  get ids(): readonly string[] {
    return [...this.#machines.keys()];
  }

  statusOf(id: string): Machine['status'] {
    return this.#machine(id).status;
  }

  resumedAtMicros(id: string): number {
    return this.#machine(id).resumedAtMicros;
  }

  observe(record: EventRecord): void {
    const { atMicros, effects, kind, node: id, sent } = record;
    if (id === null) return;
    const machine = this.#machine(id);
    if (kind === 'intervention') this.#act(machine, record);
    else if (kind === 'start') machine.status = 'up';
    else if (machine.status !== 'up') this.#report('a stopped node acts', id);
    if (kind === 'timer' && record.timer !== 'processEvent' && !record.isInput) {
      const span = machine.timers.get(record.timer);
      machine.timers.delete(record.timer);
      this.#checkTime(
        machine,
        `the timer ${record.timer}`,
        span,
        localMicrosOf(machine, atMicros),
        record,
      );
    }
    const write = kind === 'diskDone' ? machine.writes.shift() : undefined;
    if (kind === 'diskDone')
      this.#checkTime(machine, 'a disk write', write?.span, atMicros, record);
    const freeCount =
      write?.heldCount ?? effects.filter((effect) => this.#apply(machine, effect, atMicros)).length;
    if (sent.filter(({ copy }) => copy === 0).length > freeCount)
      this.#report('a message leaves before its disk write', id);
  }

  /** Checks that no running node has an overdue timer or disk write. */
  inspect(nowMicros: number): void {
    for (const [id, machine] of this.#machines) {
      if (machine.status !== 'up' || machine.resumedAtMicros === nowMicros) continue;
      const localMicros = localMicrosOf(machine, nowMicros) - ROUNDING_MICROS;
      if ([...machine.timers.values()].some(([, latest]) => latest < localMicros))
        this.#report('a timer is overdue', id);
      if (machine.writes.some(({ span: [, latest] }) => latest < nowMicros))
        this.#report('a disk write is overdue', id);
    }
  }

  #machine(id: string): Machine {
    const { diskMicros = [200, 1_000], diskSettings } = this.#scenario;
    const machine = this.#machines.get(id) ?? {
      status: 'down',
      resumedAtMicros: 0,
      clock: { rate: 1, atMicros: 0, localMicros: 0 },
      disk: id.startsWith('c') ? {} : { latencyMicros: diskMicros, ...diskSettings?.[id] },
      timers: new Map(),
      writes: [],
    };
    this.#machines.set(id, machine);
    return machine;
  }

  #checkTime(
    machine: Machine,
    what: string,
    span: Span | undefined,
    micros: number,
    { atMicros, node }: EventRecord,
  ): void {
    if (span === undefined) this.#report(`${what} ends twice, or never began`, `${node}`);
    else if (micros < span[0] - ROUNDING_MICROS) this.#report(`${what} ends early`, `${node}`);
    else if (micros > span[1] + ROUNDING_MICROS && atMicros !== machine.resumedAtMicros)
      this.#report(`${what} ends late`, `${node}`);
  }

  /** Returns whether the effect is a message that leaves at once. */
  #apply(machine: Machine, effect: AnyEffect, atMicros: number): boolean {
    const { clock, disk, timers, writes } = machine;
    const last = writes.at(-1);
    if (effect.kind === 'cancelTimer') timers.delete(effect.timer);
    if (effect.kind === 'setTimer') {
      const { after, timer } = effect;
      const range = typeof after === 'number' ? ([after, after] as const) : after;
      const [least, most] = 'meanMicros' in range ? [0, Infinity] : range;
      const now = localMicrosOf(machine, atMicros);
      timers.set(timer, [
        now + least,
        now + most + (this.#scenario.jitterMicros?.[1] ?? 0) * clock.rate,
      ]);
    }
    const [least, most] = disk.latencyMicros ?? [0, 0];
    if (effect.kind === 'persist' && (most > 0 || disk.failure || last)) {
      const previous = last?.span[1] ?? 0;
      const latest = disk.queue
        ? Math.max(previous, atMicros) + most
        : Math.max(previous, atMicros + most);
      writes.push({
        span: [atMicros + least, this.#scenario.costs ? Infinity : latest],
        heldCount: 0,
      });
    }
    if (effect.kind !== 'send' && effect.kind !== 'reply') return false;
    if (last === undefined || (effect.kind === 'send' && effect.waits === false)) return true;
    last.heldCount += 1;
    return false;
  }

  #act(
    machine: Machine,
    { atMicros, entry: { intervention: action }, skipped }: InterventionRecord,
  ): void {
    if (skipped !== undefined) return;
    if (action.kind === 'kill' || action.kind === 'removeNode') {
      machine.status = 'down';
      machine.timers.clear();
      machine.writes = [];
    }
    if (action.kind === 'pause') machine.status = 'paused';
    if (action.kind === 'resume')
      Object.assign(machine, { status: 'up', resumedAtMicros: atMicros });
    if (action.kind === 'setDisk') machine.disk = { ...machine.disk, ...action.settings };
    const localMicros = localMicrosOf(machine, atMicros);
    if (action.kind === 'setClock') machine.clock = { rate: action.rate, atMicros, localMicros };
    if (action.kind === 'fireTimer') machine.timers.set(action.timer, [localMicros, localMicros]);
  }
}
