import {
  type FigureInput,
  type Figures,
  keysOf,
  type Micros,
  ms,
  recentEvents,
  sequenceDiagram,
  type TimelineRow,
  type TimeSpan,
} from '../../../kit/internal.ts';
import { transactionColour } from '../../families/commit/replicas.ts';
import { writesText } from '../../families/commit/transactions.ts';
import { spannerNode } from '../algorithm/node.ts';
import { isReadOnly, type Message, type Server } from '../algorithm/state.ts';
import { epsilonOf, type Timestamp, trueTime } from '../algorithm/true-time.ts';
import {
  followTransactions,
  isActive,
  type Period,
  PHASES,
  type Phase,
  type Progress,
} from './progress.ts';

const SHOWN = { transactions: 3, clocks: 3, keys: 3, versions: 4 } as const;

/** The order in which rows give way in a small space. Two transactions always stay. */
const PRIORITY = { thirdTransaction: 1, idleClock: 2, versions: 3, clock: 4 } as const;

const PHASE_LOOKS: Readonly<Record<Phase, Pick<TimeSpan, 'colour' | 'style'>>> = {
  'locks held': { style: 'tinted', colour: 'active' },
  'commit wait': { style: 'filled', colour: 'active' },
  blocked: { style: 'dashed', colour: 'neutral' },
};

const millisOf = (micros: Micros): number => Math.floor(micros / 1_000);

/** Returns a TrueTime interval, which is red if it does not contain the true time. */
const intervalSpan = (
  { earliest, latest }: Readonly<Record<'earliest' | 'latest', Timestamp>>,
  trueMicros: Micros,
): TimeSpan => ({
  from: earliest,
  to: latest,
  style: 'interval',
  ...(ms(earliest) <= trueMicros && trueMicros <= ms(latest)
    ? { name: 'TT.now()', colour: 'neutral' }
    : { name: 'wrong TT.now()', colour: 'bad' }),
});

/** Returns the servers' present intervals, preferring wrong ones and those of the shown coordinators. */
const clockRows = (
  { nodes, nowMicros }: FigureInput,
  shown: readonly Progress[],
): readonly TimelineRow[] => {
  const rows = nodes.map(({ id, localMicros, state, status }): TimelineRow => {
    const { parameters } = spannerNode.of(state).self;
    const span = intervalSpan(trueTime({ id, now: localMicros, parameters }), nowMicros);
    const isIdle = span.colour !== 'bad' && !shown.some(({ coordinator }) => coordinator === id);
    return {
      label: id,
      node: id,
      priority: isIdle ? PRIORITY.idleClock : PRIORITY.clock,
      ...(status === 'down' ? { colour: 'bad', spans: [], outcome: 'down' } : { spans: [span] }),
    };
  });
  const kept = rows.toSorted((a, b) => (b.priority ?? 0) - (a.priority ?? 0));
  return rows.filter((row) => kept.indexOf(row) < SHOWN.clocks);
};

/** Returns what a transaction writes, or what it has read. */
const outcomeOf = ({ end, program }: Progress): string => {
  if (end !== undefined && end.outcome !== 'ok')
    return end.outcome === 'fail' ? 'failed' : 'no reply';
  if (program.kind === 'transaction')
    return writesText(program.writes.map(({ key, value }) => ({ key, value: value ?? '' })));
  if (program.kind === 'put') return writesText([program]);
  if (program.kind === 'add') return `${program.key}+${program.amount}`.replace('+-', '−');
  const result = end?.result;
  const values =
    result?.kind === 'values' ? result.values : [result?.kind === 'value' ? result.value : null];
  return keysOf(program)
    .map((key, index) => `${key}=${end === undefined ? '?' : (values[index] ?? 'none')}`)
    .join(' ');
};

const transactionRow = (progress: Progress, nowMicros: Micros): TimelineRow => {
  const { coordinator, name, phases, program, reading, timestamp } = progress;
  const extentOf = ({ fromMicros, toMicros }: Period) => ({
    from: millisOf(fromMicros),
    to: millisOf(toMicros ?? nowMicros),
  });
  const [detail, symbol, colour] = isReadOnly(program)
    ? (['read', 't', 'accent'] as const)
    : (['write', 's', 'done'] as const);
  return {
    label: name,
    detail,
    ...(coordinator !== undefined && { node: coordinator }),
    spans: [
      ...(reading === undefined ? [] : [intervalSpan(reading, reading.atMicros)]),
      { name: 'transaction', ...extentOf(progress), style: 'line', colour: 'neutral' },
      ...PHASES.flatMap((phase) =>
        phases
          .filter((period) => period.phase === phase)
          .map((period) => ({ name: phase, ...extentOf(period), ...PHASE_LOOKS[phase] })),
      ),
    ],
    ...(timestamp !== undefined && {
      mark: { at: timestamp, text: `${symbol} = ${timestamp}`, colour },
    }),
    outcome: outcomeOf(progress),
  };
};

/** Returns a key's versions, each lasting until the next. From a prepare timestamp on, its value is uncertain. */
const versionSpans = ({ prepared, versions }: Server, key: string): readonly TimeSpan[] => {
  const list = versions.get(key);
  const committed = list?.slice(Math.max(0, list.length - SHOWN.versions)) ?? [];
  const starts = [
    ...committed.map(({ timestamp, value }) => {
      const text = `${key}=${value}`;
      return { text, from: timestamp, style: 'tinted', colour: transactionColour(value) } as const;
    }),
    ...prepared.flatMap(({ timestamp, writes }) =>
      writes
        .filter((write) => write.key === key)
        .map(({ value }) => {
          const text = `${key}=${list?.last?.value ?? 'none'} or ${value}`;
          return { text, from: timestamp, style: 'dashed', colour: 'active' } as const;
        }),
    ),
  ];
  return starts.map((start, index) => ({
    ...start,
    name: start.text,
    to: starts[index + 1]?.from ?? null,
  }));
};

/** Returns the rows of the keys, preferring those of the latest transactions. */
const versionRows = (
  { nodes }: FigureInput,
  shown: readonly Progress[],
): readonly TimelineRow[] => {
  const servers = nodes.map(({ state }) => spannerNode.of(state));
  const keys = new Set([
    ...shown.toReversed().flatMap(({ program }) => keysOf(program)),
    ...servers.flatMap(({ versions }) => [...versions.keys()].slice(0, SHOWN.keys)),
  ]);
  return [...keys]
    .slice(0, SHOWN.keys)
    .toSorted()
    .flatMap((key) =>
      servers.map((server) => ({
        label: key,
        node: server.self.id,
        isBackground: true,
        priority: PRIORITY.versions,
        spans: versionSpans(server, key),
      })),
    )
    .filter(({ spans }) => spans.length > 0);
};

/** The latest transactions on the axis of true time, between the clocks and the versions, and their messages. */
export const figures: Figures = (input) => {
  const all = followTransactions(recentEvents(input));
  const ranked = [...all.filter((each) => !isActive(each)), ...all.filter(isActive)].toReversed();
  const shown = all.filter((each) => ranked.slice(0, SHOWN.transactions).includes(each));
  const epsilons = input.nodes.map(({ state }) => epsilonOf(spannerNode.of(state).self));
  const rows = [
    ...clockRows(input, shown),
    ...shown.map((progress) => ({
      ...transactionRow(progress, input.nowMicros),
      ...(ranked.indexOf(progress) > 1 && { priority: PRIORITY.thirdTransaction }),
    })),
    ...versionRows(input, shown),
  ];
  return [
    {
      id: 'truetime',
      title: 'TrueTime',
      diagrams: [
        {
          kind: 'timeline',
          axis: 'true time (ms)',
          now: millisOf(input.nowMicros),
          // No interval is shortened.
          longestGap: Math.max(20, 2 * millisOf(Math.max(...epsilons)) + 5),
          rows,
        },
      ],
    },
    {
      id: 'phases',
      title: 'Phases',
      diagrams: [sequenceDiagram<Message>(input, { phases: { readAt: 'read', inquire: null } })],
    },
  ];
};
