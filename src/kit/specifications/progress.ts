import type { OperationKind } from '../../sim/clients/operation.ts';
import { isServerId, type OperationId, operationIdOf } from '../../sim/data/identifiers.ts';
import type { Micros } from '../../sim/data/time.ts';
import type { ReplyMessage } from '../../sim/machine/wire.ts';
import type { EventRecord } from '../../sim/run/record.ts';
import { formatDuration } from '../presentation/words.ts';
import { Health, type HealthyPeriod, reportMiss } from './health.ts';
import { formatCall, type InvokedOperation, watchHistory } from './history.ts';

/** A correct design may refuse an operation now and then, for example to resolve a conflict. */
const MIN_FAILURES = 3;

/** The operations of one kind since its last success. */
interface Drought {
  /** The first of them. */
  readonly call: InvokedOperation;
  readonly sinceMicros: Micros;
  readonly failedAtMicros: Micros[];
}

/**
 * Checks that each kind of operation succeeds within the deadline while the cluster is healthy and clients
 * keep asking: one operation waits that long, or several fail over that time. A success counts even if
 * its client has stopped waiting, because a client's timeout may be shorter than any correct design needs.
 */
export const watchProgress = (deadlineMicros: Micros) =>
  watchHistory(
    { noun: 'operation', result: 'each successful', verb: 'succeeded' },
    (tally, setup) => {
      const health = new Health(setup, deadlineMicros);
      const droughts = new Map<OperationKind, Drought>();
      const succeededAtMicros = new Map<OperationKind, Micros>();
      const cannotFollowRedirects = setup.conditions?.clientSettings?.attempts === 1;
      const begin = (call: InvokedOperation): Drought => {
        const { kind } = call.operation;
        const sinceMicros = Math.max(call.invokedAtMicros, succeededAtMicros.get(kind) ?? 0);
        const drought = droughts.get(kind) ?? { call, sinceMicros, failedAtMicros: [] };
        droughts.set(kind, drought);
        return drought;
      };
      const pending = (): string | null => {
        const [oldest] = droughts.values();
        return oldest === undefined ? null : `${formatCall(oldest.call)} has not succeeded`;
      };
      const abandoned = new Map<OperationId, OperationKind>();
      const late = new Set<OperationId>();
      const succeed = (kind: OperationKind, record: EventRecord): void => {
        droughts.delete(kind);
        succeededAtMicros.set(kind, record.atMicros);
        tally.setPending(record, pending());
      };
      return {
        observe(record) {
          health.observe(record);
          if (record.kind !== 'deliver' || isServerId(record.message.to)) return;
          const { outcome, request } = record.message.message as ReplyMessage; // clients receive nothing else
          const id = operationIdOf(request);
          const kind = outcome.kind === 'ok' ? abandoned.get(id) : undefined;
          if (kind === undefined) return;
          succeed(kind, record);
          if (!late.has(id)) tally.countLate(record);
          late.add(id);
        },
        invoke(call, record) {
          begin(call);
          tally.setPending(record, pending());
        },
        complete(completion, record) {
          const { atMicros } = record;
          const { invokedAtMicros, operation, outcome } = completion;
          if (outcome === 'ok') {
            succeed(operation.kind, record);
            tally.count(record);
            return null;
          }
          abandoned.set(completion.id, operation.kind);
          tally.countUnmet(record);
          const drought = begin(completion);
          tally.setPending(record, pending());
          const isRedirected = outcome === 'unknown' && record.kind === 'deliver';
          if (isRedirected && cannotFollowRedirects) return null;
          drought.failedAtMicros.push(atMicros);
          const sinceOf = (period: HealthyPeriod): Micros =>
            Math.max(drought.sinceMicros, period.sinceMicros);
          const period = health.periods.find((each) => {
            const isPersistent =
              atMicros - invokedAtMicros >= each.boundMicros ||
              (drought.failedAtMicros.at(-MIN_FAILURES) ?? -1) >= sinceOf(each);
            return isPersistent && atMicros - sinceOf(each) >= each.boundMicros;
          });
          if (period === undefined) return null;
          const ending =
            outcome === 'fail' ? 'failed' : isRedirected ? 'was only redirected' : 'timed out';
          const although =
            period.excuse === null ? ', although all servers were running and connected' : '';
          const sentence = `${formatCall(completion)} ${ending}, and no operation of this kind has succeeded for ${formatDuration(atMicros - sinceOf(period))}${although}.`;
          return reportMiss(tally, record, period, sentence);
        },
      };
    },
  );
