import {
  type ClusterView,
  type Condition,
  type Fate,
  type OperationRecord,
  sum,
} from '../../../kit/internal.ts';
import { describeLocalView } from '../../families/epidemic/local-view.ts';
import { formatAmount } from '../algorithm/mass.ts';
import { type Aggregator, estimateOf } from '../algorithm/node.ts';

const TOLERANCE = 0.01;

/** Whether two estimates are known and within one per cent of each other. */
export const isClose = (one: number | null, other: number | null): boolean =>
  one !== null && other !== null && Math.abs(one - other) <= TOLERANCE * other;

/** Formats the range of some estimates: `45`, or `38.2 to 41`. */
export const formatRange = (estimates: readonly (number | null)[]): string => {
  const known = estimates.filter((each) => each !== null);
  return known.length === 0
    ? 'nothing'
    : [...new Set([Math.min(...known), Math.max(...known)].map((each) => formatAmount(each)))].join(
        ' to ',
      );
};

/** Reports a stored input or an estimate. */
export const fate = (request: OperationRecord): Fate | null => {
  const { answeredBy, operation, outcome } = request;
  return operation.kind === 'input(value)' && outcome === 'ok' && answeredBy !== null
    ? {
        kind: 'stored',
        effect: 'done',
        label: 'Stored',
        holders: [answeredBy],
        nodes: [answeredBy],
        text: `${answeredBy} has stored your input ${operation.value}.`,
      }
    : describeLocalView(request);
};

/** Compares what the running nodes would tell a client with the aggregate of their inputs. */
export const condition = (cluster: ClusterView<Aggregator>): Condition | null => {
  const states = cluster.running.map(({ state }) => state);
  const aggregate = states[0]?.self.parameters.aggregate;
  if (aggregate === undefined) return null;
  const total = sum(states.map(({ input }) => input));
  const value = { average: total / states.length, sum: total, count: states.length }[aggregate];
  const reports = states.map((state) => state.result ?? estimateOf(state));
  const comparison = `The running nodes report ${formatRange(reports)}${states.every(({ result }) => result !== null) ? ' as the last epoch’s result' : ''}, and their true ${aggregate} is ${formatAmount(value)}.`;
  const isAccurate = reports.every((each) => isClose(each, value));
  const hasLeak = cluster.servers.some(
    ({ id, status }) =>
      status === 'down' || cluster.running.some((from) => cluster.world.isCut(from.id, id)),
  );
  if (hasLeak)
    return {
      kind: 'leaking',
      label: isAccurate ? 'Accurate' : 'Biased',
      harm: isAccurate ? null : 'divergence',
      value,
      text: `${comparison} Shares to unreachable nodes keep being lost, which can bias any epoch.`,
    };
  return {
    kind: isAccurate ? 'accurate' : 'inaccurate',
    label: isAccurate ? 'Accurate' : 'Inaccurate',
    harm: isAccurate ? null : 'divergence',
    value,
    text: comparison,
  };
};
