import type { HistoryOperation } from '../../../check/history.ts';
import { judgeHistory } from '../../../check/judge.ts';
import { clientHistoryOf } from '../../../check/run/run-history.ts';
import type { CriterionVerdict } from '../../../check/verdict.ts';
import { InvariantError } from '../../../sim/scenario/errors.ts';
import { type Generator, type Random, serverNames, yesOrNo } from '../generator.ts';
import { runProof } from '../proof.ts';
import { findContradiction, type RegisterOperation } from '../register-order.ts';

const CLIENTS = ['c1', 'c2', 'c3'];

/** Three clients make two requests each to replicas that synchronise slowly. No two times are within 5 ms. */
const drawScript = (random: Random): string | null => {
  const operations = random.shuffle(['put x=1', 'put x=2', 'get x', 'get x', 'get x', 'get x']);
  const times: number[] = [];
  const lines = CLIENTS.flatMap((client) => {
    const duration = 10 * random.integer(5, 8);
    const first = 5 * random.integer(1, 20);
    const starts = [first, first + duration + 5 * random.integer(1, 6)];
    times.push(...starts.flatMap((start) => [start, start + duration]));
    return [
      `0 ms distance ${client} to n1 n2 n3 ${duration / 2} ms`,
      ...starts.map(
        (start) => `${start} ms ${client} ${operations.pop()} to ${random.pick(serverNames(3))}`,
      ),
    ];
  });
  return new Set(times).size === times.length ? lines.join('\n') : null;
};

const labelOf = ({ operation, result }: HistoryOperation): string =>
  operation.kind === 'put'
    ? `write ${operation.value}`
    : `read ${(result?.kind === 'value' && result.value) || 'none'}`;

const registerOperationOf = (each: HistoryOperation): RegisterOperation => ({
  client: each.client,
  kind: each.operation.kind === 'put' ? 'write' : 'read',
  value: /\d+/.exec(labelOf(each))?.[0] ?? null,
  startMillis: each.invokedAtMicros / 1_000,
  endMillis: (each.completedAtMicros ?? 0) / 1_000,
});

const explain = (
  criterion: 'linearizable' | 'sequential',
  verdict: CriterionVerdict | undefined,
  history: readonly HistoryOperation[],
): string => {
  const contradiction = findContradiction(history.map(registerOperationOf), criterion);
  if ((contradiction !== null) !== (verdict?.kind === 'violated'))
    throw new InvariantError('The explanation disagrees with the checker.');
  if (contradiction !== null) return `No valid order exists. ${contradiction}`;
  const order = verdict?.kind === 'holds' ? verdict.order : [];
  const steps = order.flatMap((id) => history.filter((each) => each.id === id));
  return `A valid order is: ${steps.map((each) => `${each.client} ${labelOf(each)}`).join(', ')}.`;
};

/** Asks whether a history is linearizable and sequentially consistent. All three outcomes are equally likely. */
export const linearizable: Generator = async (random, variant) => {
  const script = drawScript(random);
  if (script === null) return null;
  const proof = {
    atMillis: 300,
    highlight: 'panel clients',
    story: `on dynamo
      with nodes 3, R 1, W 1, versions lww, readRepair never, antiEntropyEvery 10 s, answerWithin 1 s
      with latency ${variant % 3 === 0 ? 40 : 140} ms, disks 0 ms, timeout 1 s
      ${script}`,
  };
  const run = await runProof(proof);
  const history = clientHistoryOf(run.operations, run.eventCount) ?? [];
  const criteria = ['linearizable', 'sequential'] as const;
  const { verdicts } = judgeHistory(history, undefined, { criteria });
  const violations = criteria.filter((criterion) => verdicts[criterion]?.kind === 'violated');
  const labels = history.map(labelOf);
  if (violations.length !== variant % 3 || !labels.includes('read 1') || !labels.includes('read 2'))
    return null;
  const marks = history.map((each) => ({
    lane: each.client,
    label: labelOf(each),
    time: each.invokedAtMicros / 1_000,
    endTime: (each.completedAtMicros ?? 0) / 1_000,
  }));
  return {
    prompt:
      'Three clients read and write one register, x. It starts with no value, which a read reports as “none”.',
    tables: [
      {
        caption: 'The history',
        rows: [
          ['Client', 'Operation', 'Start (ms)', 'End (ms)'],
          ...marks.map(({ endTime, label, lane, time }) => [lane, label, `${time}`, `${endTime}`]),
        ],
      },
    ],
    timeline: { lanes: CLIENTS, marks, arrows: [] },
    fields: criteria.map((criterion) => ({
      label: `Is the history ${criterion === 'sequential' ? 'sequentially consistent' : criterion}?`,
      ...yesOrNo(!violations.includes(criterion)),
      explanation: explain(criterion, verdicts[criterion], history),
      proof,
    })),
  };
};
