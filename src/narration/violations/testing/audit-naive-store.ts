/** Acts at random on a naive store, and compares its endings and Durability verdicts with what the servers hold. */

import { lostWritesOf } from '../../../check/durability/run-lost-writes.ts';
import type { OperationRecord } from '../../../sim/clients/operation.ts';
import { pick, split } from '../../../sim/data/random.ts';
import { milliseconds, seconds } from '../../../sim/data/time.ts';
import { Run } from '../../../sim/run/run.ts';
import type { Intervention } from '../../../sim/scenario/intervention.ts';
import { requestFatesAtEnding } from '../../endings/rows.ts';
import { endingOfLastAction } from '../../episodes/load-narrator.ts';
import type { RequestFateClaim } from '../../model/claim.ts';
import { judgeRequestResult } from '../../model/result.ts';
import type { NarrationStop } from '../../model/stop.ts';
import {
  defineNaiveStore,
  generateStoreDesign,
  type NaiveStoreDesign,
  readNaiveStoreValue,
} from './naive-stores.ts';

const SERVERS: readonly string[] = ['n1', 'n2', 'n3'];
const ACTION_COUNT = 7;
/** Longer than the deadline for convergence, and than any store's repair. */
const SETTLE_MICROS = seconds(1.5);

type Write = OperationRecord & { readonly key: string; readonly value: string };

const writesOf = ({ operations }: Run): readonly Write[] =>
  operations.flatMap((record) =>
    record.operation.kind === 'put' ? { ...record, ...record.operation, id: record.id } : [],
  );

const serversThatAre = ({ world }: Run, status: string): readonly string[] =>
  SERVERS.filter((id) => world.node(id).status === status);

/** Returns what a server has: its variables, or only its disk if it is down. */
const contentOf = ({ world }: Run, id: string): unknown => {
  const { durable, state, status } = world.node(id);
  return status === 'down' ? durable : state.context;
};

const holdersOf = (run: Run, { key, value }: Write, among = SERVERS): readonly string[] =>
  among.filter((id) => readNaiveStoreValue(contentOf(run, id), key) === value);

/** Whether any variable or disk has a write's value. The values are distinct words. */
const isAnywhere = (run: Run, { value }: Write): boolean =>
  JSON.stringify(
    SERVERS.map((id) => contentOf(run, id)),
    (_, each) => (each instanceof Map ? [...each] : each),
  ).includes(`"${value}"`);

/** Lists each change of a key's value in a server's step so far, as the old and the new value. */
const changesOf = (run: Run, key: string) =>
  [...run.records.between(0, run.eventCount)].flatMap(({ after, before, kind }) => {
    const [from, to] = [before, after].map((state) => readNaiveStoreValue(state?.context, key));
    return kind === 'start' || !after || from === to ? [] : { from, to };
  });

const drawAction = (run: Run, bits: number, index: number): Intervention => {
  const [up, down] = [serversThatAre(run, 'up'), serversThatAre(run, 'down')];
  const isSplit = run.world.cutLinks().length > 0;
  const to = pick(split(bits, 1), up.length > 0 ? up : SERVERS);
  const client = to === 'n1' ? 'c1' : 'c2';
  const key = pick(split(bits, 2), ['x', 'x', 'x', 'y']);
  const put = {
    kind: 'operation',
    client,
    to,
    operation: { kind: 'put', key, value: `v${index}` },
  } as const;
  const split12: Intervention = {
    kind: 'partition',
    groups: [
      ['n1', 'c1'],
      ['n2', 'n3', 'c2'],
    ],
  };
  return pick<Intervention>(bits, [
    ...(up.length > 0 ? [put, put, put, { ...put, operation: { kind: 'get', key } } as const] : []),
    ...(up.length > 0 ? [{ kind: 'kill', node: to } as const] : []),
    ...down.flatMap((node) => Array<Intervention>(2).fill({ kind: 'restart', node })),
    ...Array<Intervention>(2).fill(isSplit ? { kind: 'heal' } : split12),
  ]);
};

const auditFate = (
  run: Run,
  { result }: RequestFateClaim,
  write: Write,
): readonly (string | false)[] => {
  const { status } = judgeRequestResult(result);
  const running = holdersOf(run, write, serversThatAre(run, 'up'));
  const changes = changesOf(run, write.key);
  return [
    status === 'overwritten' &&
      !changes.some(({ from }) => from === write.value) &&
      'is called overwritten, but no server has replaced it',
    status === 'overwritten' &&
      running.length > 0 &&
      `is called overwritten, but ${running} has it`,
    ['lost', 'discarded', 'will-be-lost'].includes(status) &&
      holdersOf(run, write).length > 0 &&
      `is called ${status}, but a store has it`,
    (result.holders?.running ?? []).some((id) => !running.includes(id)) && 'has a false holder',
    result.missing.some((id) => running.includes(id)) && 'is called missing at a holder',
  ];
};

/** Checks the sentences on a partition's writes, which have no data of their own. */
const auditRecap = (run: Run, recap: string): readonly (string | false)[] =>
  recap.split(/(?<=\.) /).flatMap((sentence) => {
    const named = writesOf(run).filter(({ key, value }) => sentence.includes(`${key}=${value}`));
    const up = serversThatAre(run, 'up');
    const [, losers = ''] = /overwrote (.*)/.exec(sentence) ?? [];
    const isWrong = (write: Write): boolean => {
      const changes = changesOf(run, write.key);
      const holders = holdersOf(run, write, up);
      if (losers.includes(`=${write.value}`) || /been overwritten/.test(sentence))
        return holders.length > 0 || !changes.some(({ from }) => from === write.value);
      if (losers !== '') return holders.length < up.length;
      if (/(is|are) kept/.test(sentence)) return holders.length === 0;
      if (/still differ/.test(sentence))
        return new Set(up.map((id) => readNaiveStoreValue(contentOf(run, id), write.key))).size < 2;
      return (
        /applied|taken effect/.test(sentence) &&
        !/not (have )?taken/.test(sentence) &&
        !changes.some(({ to }) => to === write.value)
      );
    };
    return named.map((write) => isWrong(write) && `“${sentence}” is false of ${write.value}`);
  });

const auditEnding = (run: Run, stop: NarrationStop): readonly (string | false)[] => [
  ...requestFatesAtEnding(stop).flatMap((fate) => {
    const write = writesOf(run).find(({ id }) => id === fate.request.id);
    return write
      ? auditFate(run, fate, write).map((fault) => fault && `${write.value} ${fault}`)
      : [];
  }),
  ...auditRecap(run, stop.ending?.recap ?? ''),
];

/** Returns a copy of a run in which everything is repaired, and has had time to converge. */
const continueRun = ({ nowMicros, protocol, scenario }: Run): Run => {
  const run = Run.start(protocol, scenario);
  run.advanceTo(nowMicros);
  run.intervene({ kind: 'heal' });
  for (const node of serversThatAre(run, 'down')) run.intervene({ kind: 'restart', node });
  run.advanceTo(nowMicros + SETTLE_MICROS);
  return run;
};

/** Returns the acknowledged writes that no store reflects, by their own value or that of a write that may be later. */
const findUnreflected = (
  run: Run,
  { declaresReplicas, store }: NaiveStoreDesign,
): readonly Write[] => {
  const writes = writesOf(run);
  const isStored = (write: Write): boolean =>
    holdersOf(run, write).length > 0 ||
    // An entry of a declared log is a copy, although reads return a later one.
    (store === 'log' &&
      declaresReplicas &&
      SERVERS.some((id) =>
        JSON.stringify(Object(contentOf(run, id)).log ?? []).includes(`"${write.value}"`),
      ));
  return writes.filter(
    (write) =>
      write.outcome === 'ok' &&
      !writes.some(
        (other) =>
          other.key === write.key &&
          (other.outcome !== 'ok' || (other.completedByEvent ?? 0) >= write.invokedByEvent) &&
          isStored(other),
      ),
  );
};

/** Returns the writes that no later one has been sent to replace. */
const latestAmong = (run: Run, writes: readonly Write[]): readonly Write[] =>
  writes.filter(({ id, key }) => writesOf(run).findLast((each) => each.key === key)?.id === id);

const auditVerdict = (
  run: Run,
  design: NaiveStoreDesign,
  isSettled: boolean,
): readonly (string | false)[] => {
  const { ids, verdict } = lostWritesOf(run);
  const unreflected = findUnreflected(run, design);
  const lost = latestAmong(
    run,
    writesOf(run).filter(({ id }) => ids.includes(id)),
  );
  const sentence = 'sentence' in verdict ? verdict.sentence : '';
  return [
    verdict.kind === 'doesNotApply' &&
      verdict.unjudged !== 'vacuous' &&
      `Durability is unjudged: ${verdict.reason}`,
    verdict.kind === 'holds' &&
      unreflected.length > 0 &&
      `Durability holds without ${unreflected[0]?.value}`,
    verdict.kind === 'undecided' && isSettled && 'Durability is undecided after the deadline',
    verdict.kind === 'undecided' &&
      unreflected.length === 0 &&
      'Durability is undecided, but every write is stored',
    'pending' in verdict &&
      !/only (the variable|a message)/.test(verdict.pending) &&
      `Durability names no variable: ${verdict.pending}`,
    ...lost.map(
      (write) => holdersOf(run, write).length > 0 && `${write.value} is lost, but a store has it`,
    ),
    ...lost.map(
      (write) =>
        sentence.includes(write.value) &&
        /no server or disk holds/.test(sentence) &&
        isAnywhere(run, write) &&
        `“${sentence}” is false`,
    ),
  ];
};

/** Checks the verdict now and in a continued run, where no lost write may return. */
const auditDurability = (run: Run, design: NaiveStoreDesign): readonly (string | false)[] => {
  const later = continueRun(run);
  const { ids } = lostWritesOf(run);
  return [
    ...auditVerdict(run, design, false),
    ...auditVerdict(later, design, true).map((fault) => fault && `after a repair, ${fault}`),
    ...latestAmong(run, writesOf(run)).map(
      (write) =>
        ids.includes(write.id) &&
        holdersOf(later, write).length > 0 &&
        `${write.value} is lost, but returns`,
    ),
  ];
};

/** What an audit has found and seen. */
interface Audit {
  readonly faults: readonly string[];
  /** The text of each ending, and the kind of each verdict. */
  readonly endings: readonly string[];
  readonly verdicts: readonly string[];
}

/** Audits the store and the actions of a seed. Some actions come before the last one's ending. */
export const auditNaiveStore = async (seed: number): Promise<Audit> => {
  const design = generateStoreDesign(seed);
  const protocol = defineNaiveStore(design);
  const setup = { protocol: protocol.id, seed, nodes: 3, clients: [{}, {}], freePlay: {} };
  const run = Run.start(protocol, { ...setup, script: [], untilMicros: seconds(600) });
  const [faults, endings, verdicts]: [string[], string[], string[]] = [[], [], []];
  run.advanceTo(milliseconds(100));
  for (let index = 1; index <= ACTION_COUNT; index++) {
    const bits = split(seed, 100 + index);
    run.intervene(drawAction(run, bits, index));
    run.advanceTo(run.nowMicros);
    const isHasty = index < ACTION_COUNT && pick(split(bits, 3), [true, false, false, false]);
    const stop = isHasty ? undefined : await endingOfLastAction(run);
    run.advanceTo(
      stop?.atMicros ?? run.nowMicros + milliseconds(pick(split(bits, 4), [12, 25, 100])),
    );
    const found = [...(stop ? auditEnding(run, stop) : []), ...auditDurability(run, design)];
    faults.push(
      ...found.flatMap((fault) => (fault ? `Seed ${seed}, action ${index}: ${fault}` : [])),
    );
    if (stop) endings.push(stop.ending?.recap ?? stop.text);
    verdicts.push(lostWritesOf(run).verdict.kind);
    run.advanceTo(run.nowMicros + milliseconds(1));
  }
  return { faults, endings, verdicts };
};
