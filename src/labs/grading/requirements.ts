import { formatCount, formatInteger, formatTime } from '../../kit/presentation/words.ts';
import { operationText } from '../../sim/clients/operation.ts';
import type { Micros } from '../../sim/data/time.ts';
import type { LabRequirement } from '../lab.ts';

/** Requires that every operation which starts in a period succeeds. By default, the period is the whole run. */
export const allSucceed =
  (fromMicros: Micros = 0, untilMicros: Micros = Number.POSITIVE_INFINITY): LabRequirement =>
  ({ nowMicros, operations }) => {
    const missed = operations.find(
      ({ invokedAtMicros, outcome }) =>
        outcome !== 'ok' && invokedAtMicros >= fromMicros && invokedAtMicros < untilMicros,
    );
    if (missed === undefined) return null;
    const { client, completedAtMicros, invokedAtMicros, operation, outcome, reason } = missed;
    const result = outcome === 'fail' ? `was refused (${reason})` : 'got no answer';
    return {
      sentence: `${client}’s request “${operationText(operation)}” at ${formatTime(invokedAtMicros)} ${result}.`,
      atMicros: completedAtMicros ?? nowMicros,
      atEvent: missed.completedByEvent,
      concerns: 'progress',
    };
  };

const isServer = (id: string): boolean => id.startsWith('n');

/** Requires that the servers send each other at most this many messages in the run. */
export const atMostMessages =
  (budget: number): LabRequirement =>
  ({ records }) => {
    const sends = [...records].flatMap(({ atMicros, index, sent }) =>
      sent.flatMap(({ copy, from, to }) =>
        copy === 0 && from !== to && isServer(from) && isServer(to)
          ? { atMicros, atEvent: index }
          : [],
      ),
    );
    const excess = sends[budget];
    if (excess === undefined) return null;
    const sentence = `The servers sent each other ${formatCount(sends.length, 'message')}, and the budget is ${formatInteger(budget)}.`;
    return { sentence, ...excess };
  };
