import type { Micros } from '../../sim/data/time.ts';
import type { MessageDuringWait, RequestWaitBreakdown } from './request-wait.ts';

/** One round of a wait: a message between servers on the critical path, with its answer or the hops that pass it on. */
export interface CriticalPathRound {
  readonly name: string;
  readonly fromMicros: Micros;
  readonly toMicros: Micros;
}

/**
 * Extracts a message's name from its label, such as `G1 ack index 4`. The name comes before the payload, but after any
 * group or transaction.
 */
const nameOf = ({ label }: MessageDuringWait): string =>
  /(?<=^| )(?:[a-z-]+ [a-z]+|[a-zA-Z][a-zA-Z_-]+|\d[a-z])(?=$|[ (:])/.exec(label)?.[0] ?? label;

/** Divides the messages between servers on the critical path into rounds, each named after its first message. */
export const listCriticalPathRounds = ({
  messages,
  steps,
}: RequestWaitBreakdown): readonly CriticalPathRound[] => {
  const path = steps.flatMap((step) =>
    'message' in step
      ? messages
          .filter(({ id }) => id === step.message)
          .map((message) => ({ ...message, kind: step.kind }))
      : [],
  );
  // A broadcast begins a round of its own, even where it returns to the last sender.
  const isBroadcast = ({ from, fromMicros, label, to }: MessageDuringWait): boolean =>
    messages.some(
      (other) =>
        other.from === from &&
        other.fromMicros === fromMicros &&
        other.label === label &&
        other.to !== to,
    );
  const rounds: (CriticalPathRound & { readonly isAnswered: boolean })[] = [];
  for (const [index, message] of path.entries()) {
    if (message.kind !== 'servers') continue;
    const [before, last, name] = [path[index - 1], rounds.at(-1), nameOf(message)];
    const { fromMicros, to, toMicros } = message;
    const isOpen = last && before?.kind === 'servers' && !last.isAnswered && !isBroadcast(message);
    if (isOpen && (to === before.from || name === last.name))
      rounds[rounds.length - 1] = { ...last, toMicros, isAnswered: to === before.from };
    else rounds.push({ name, fromMicros, toMicros, isAnswered: false });
  }
  return rounds;
};
