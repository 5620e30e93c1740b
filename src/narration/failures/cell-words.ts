import { capitalised } from '../../scenario/wording.ts';
import type { ShortResultSummary } from '../endings/fate-summary.ts';
import {
  type ClientAnomaly,
  type ClientServiceLatencies,
  type FailureTableCell,
  formatLatency,
  hasSameLatencies,
  type RegionOrServerFailure,
  type WitnessRun,
} from './failure.ts';

/** The two short lines of a cell in the table of failures, with the run that shows its worst result. */
interface CellSummary extends ShortResultSummary {
  readonly witness: WitnessRun;
}

const HARM_LABELS: Readonly<Record<ClientAnomaly, string>> = {
  lost: 'Saved write lost',
  discarded: 'Saved write discarded',
  stale: 'Stale read',
};

/** Names what a client cannot do, such as `No writes`. Returns the empty string if it can both write and read. */
const formatGap = ({ readMicros, writeMicros }: ClientServiceLatencies): string => {
  if (writeMicros === null) return readMicros === null ? 'No service' : 'No writes';
  return readMicros === null ? 'No reads' : '';
};

const formatTimes = ({ readMicros, writeMicros }: ClientServiceLatencies): readonly string[] => [
  ...(writeMicros === null ? [] : [`writes in ${formatLatency(writeMicros)}`]),
  ...(readMicros === null ? [] : [`reads in ${formatLatency(readMicros)}`]),
];

const formatUntil = (
  kind: RegionOrServerFailure['kind'],
  { awaitsOperator }: ClientServiceLatencies,
): string => {
  if (kind === 'cut-off') return `until the heal${awaitsOperator ? ' or a promotion' : ''}`;
  return awaitsOperator ? 'until an operator promotes a backup' : '';
};

/**
 * Returns the text of a cell. Times are compared with `healthy`, the same client's cell in the row without a failure.
 */
export const summariseFailureCell = (
  { kind }: RegionOrServerFailure,
  { harms, service }: FailureTableCell,
  healthy: FailureTableCell,
): CellSummary => {
  const [worst] = harms;
  const gap = formatGap(service);
  const times = formatTimes(service);
  const witness = worst?.witness ?? service.witness;
  const tone = worst && worst.kind !== 'stale' ? 'bad' : worst || gap ? 'caution' : 'good';
  const words = (label: string, ...details: readonly (string | false)[]): CellSummary => ({
    label: capitalised(label),
    detail: details.filter(Boolean).join(', '),
    tone,
    witness,
  });
  if (kind === 'none' && !gap)
    return words(times[0] ?? '', ...times.slice(1), worst !== undefined && 'can be stale');
  const changed = hasSameLatencies(service, healthy.service) ? [] : times;
  const until = formatUntil(kind, service);
  const lack = gap && until ? `${gap} ${until}` : gap;
  const outage = service.outageMicros > 0 && `back after ${formatLatency(service.outageMicros)}`;
  // An outage matters more to an operator than a stale read, but less than a loss.
  if (gap && worst?.kind === 'stale') return words(gap, until, ...times, 'can be stale');
  if (worst) return words(HARM_LABELS[worst.kind], lack.toLowerCase(), outage, ...changed);
  if (gap) return words(gap, until, ...times);
  if (outage) return words(outage, ...times);
  const [label = 'No change', ...rest] = changed;
  const { timeoutMicros } = service;
  return words(
    label,
    ...rest,
    timeoutMicros > 0 && `after a first request of ${formatLatency(timeoutMicros)}`,
  );
};
