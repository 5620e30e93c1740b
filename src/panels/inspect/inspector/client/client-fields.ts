import { outcomeText } from '../../../../kit/presentation/words.ts';
import { describeClient, describeTarget } from '../../../../sim/clients/client.ts';
import { type OperationRecord, operationText } from '../../../../sim/clients/operation.ts';
import type { NodeState } from '../../../../sim/run/record.ts';
import { formatData } from '../server/format-data.ts';

const OUTCOMES = {
  ok: 'succeeded',
  fail: 'failed',
  unknown: 'unknown: it gave up',
  open: 'no reply yet',
} as const;

/** Lists what a client knows. Between requests, that includes how its last one ended. */
export const clientFields = (
  state: NodeState,
  last: OperationRecord | undefined,
): readonly { readonly name: string; readonly value: unknown }[] => {
  const { answersNeeded, open, queue, believes, backingOff, tokens } = describeClient(state);
  const replies = open?.answers.map(({ from, outcome }) => `${from}: ${outcomeText(outcome)}`);
  const fields = {
    ...(open && {
      request: operationText(open.operation),
      'sent to': backingOff ? 'none (leader unknown)' : describeTarget(open),
      attempts: open.attempts,
    }),
    ...(!open &&
      (last
        ? { 'last request': operationText(last.operation), outcome: OUTCOMES[last.outcome] }
        : { request: null })),
    ...(answersNeeded > 1 && { needs: `${answersNeeded} matching replies` }),
    ...(answersNeeded > 1 && replies && { replies: replies.join(', ') || null }),
    prefers: believes,
    ...(queue.length > 0 && {
      queued: queue.map(({ operation }) => operationText(operation)).join(', '),
    }),
  };
  return [
    ...Object.entries(fields).map(([name, value]) => ({ name, value })),
    ...Object.entries(tokens).map(([key, token]) => ({
      name: key === '' ? 'context' : `context for ${key}`,
      value: formatData(token),
    })),
  ];
};
