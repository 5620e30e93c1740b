import { commandText } from '../../kit/presentation/words.ts';
import type { OperationRecord } from '../../sim/clients/operation.ts';
import type { Truth } from './check-sentence.ts';
import type { ShownClaim } from './claim-checks.ts';
import { type StepEvent, stepEventOf, type Typed } from './step-event.ts';

/** Returns the servers' events up to a claim's stop. */
export const eventsOf = <Server, Message extends Typed>({
  run,
  servers,
}: ShownClaim<Server>): readonly StepEvent<Server, Message>[] =>
  [...run.records.between(0, run.eventCount)]
    .filter(({ after, node }) => after !== null && servers.includes(node ?? ''))
    .map((record) => stepEventOf<Server, Message>(run, record));

/** Returns the ways to name one write that has survived and one that has not. */
export const survivorFacts = (
  { run: { operations } }: ShownClaim<unknown>,
  hasSurvived: (request: OperationRecord) => boolean,
): readonly Truth[] =>
  operations.filter(hasSurvived).flatMap((kept) =>
    operations
      .filter((each) => !hasSurvived(each))
      .map((dropped) => ({
        states: { kept: commandText(kept.operation), dropped: commandText(dropped.operation) },
      })),
  );

/** Returns the milliseconds that each acknowledged write has taken, by the times of its events. */
export const writeMillis = ({ run }: ShownClaim<unknown>, client?: string): readonly number[] =>
  run.operations.flatMap(({ completedByEvent, invokedByEvent, ...request }) => {
    if (request.operation.kind !== 'put' || request.outcome !== 'ok') return [];
    if (
      completedByEvent === null ||
      completedByEvent >= run.eventCount ||
      (client ?? request.client) !== request.client
    )
      return [];
    const times = [...run.records.between(invokedByEvent, completedByEvent + 1)].map(
      ({ atMicros }) => atMicros,
    );
    return Math.round((Math.max(...times) - Math.min(...times)) / 1_000);
  });
