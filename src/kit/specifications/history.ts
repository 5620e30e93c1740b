import {
  type Operation,
  type OperationResult,
  operationText,
} from '../../sim/clients/operation.ts';
import {
  isServerId,
  type NodeId,
  type OperationId,
  operationIdOf,
} from '../../sim/data/identifiers.ts';
import type { Micros } from '../../sim/data/time.ts';
import { type Cases, Tally } from '../../sim/protocol/evidence.ts';
import type { MonitorSetup, MonitorWatch } from '../../sim/protocol/monitor.ts';
import type { EventRecord } from '../../sim/run/record.ts';

/** An operation that a client has invoked. */
export interface InvokedOperation {
  readonly id: OperationId;
  readonly client: NodeId;
  readonly operation: Operation;
  readonly invokedAtMicros: Micros;
}

/** An operation whose client has stopped waiting. */
export interface CompletedOperation extends InvokedOperation {
  readonly outcome: 'ok' | 'fail' | 'unknown';
  readonly result: OperationResult | null;
  readonly answeredBy: NodeId | null;
}

/** Checks a client history as it grows. `complete` returns a sentence for a violation. */
export interface HistoryCheck {
  readonly observe?: (record: EventRecord) => void;
  readonly invoke?: (call: InvokedOperation, record: EventRecord) => void;
  readonly complete: (completion: CompletedOperation, record: EventRecord) => string | null;
}

/** Formats an operation with its client: `c1’s put x=7`. */
export const formatCall = ({ client, operation }: InvokedOperation): string =>
  `${client}’s ${operationText(operation)}`;

/** Returns the text that a successful operation returned, or null for none. */
export const returnedText = ({ result }: CompletedOperation): string | null =>
  result?.kind === 'value' && typeof result.value === 'string' ? result.value : null;

/** Builds a monitor's observer from a check of invocations and completions. `label` points at the client's card. */
export const watchHistory =
  (cases: Cases, create: (tally: Tally, setup: MonitorSetup) => HistoryCheck, label?: string) =>
  (setup: MonitorSetup): MonitorWatch => {
    const tally = new Tally(cases);
    const check = create(tally, setup);
    const open = new Map<OperationId, InvokedOperation>();
    const observe: MonitorWatch = (record) => {
      check.observe?.(record);
      if (record.node === null || isServerId(record.node)) return null;
      for (const effect of record.effects) {
        if (effect.kind === 'invoke') {
          const { operation, request } = effect;
          const id = operationIdOf(request);
          const call = { id, client: request.client, operation, invokedAtMicros: record.atMicros };
          open.set(id, call);
          check.invoke?.(call, record);
        }
        const call = effect.kind === 'complete' && open.get(operationIdOf(effect.request));
        if (!call) continue;
        open.delete(call.id);
        const { answeredBy, outcome, result } = effect;
        const sentence = check.complete({ ...call, answeredBy, outcome, result }, record);
        if (sentence !== null)
          return {
            nodes: answeredBy === null ? [] : [answeredBy],
            sentence,
            ...(label && { label, at: [{ node: call.client }] }),
          };
      }
      return null;
    };
    return Object.assign(observe, { tally });
  };
