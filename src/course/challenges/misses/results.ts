import { formatTime, resultText } from '../../../kit/presentation/words.ts';
import { formatOperationAsTask } from '../../../narration/text.ts';
import { outcomeOf } from '../../../scenario/stories/run-question.ts';
import { formatFailureReason } from '../../../sim/clients/failure-reason.ts';
import type { OperationRecord } from '../../../sim/clients/operation.ts';
import type { NodeId } from '../../../sim/data/identifiers.ts';
import type { Run } from '../../../sim/run/run.ts';
import { matchesValue } from '../conditions.ts';

/** Says how a request ends, with its client as the subject: `gets 1 from n2 at 3.020 s`. */
export const describeReply = (request: OperationRecord): string => {
  const { answeredBy, completedAtMicros, outcome, reason, result } = request;
  if (completedAtMicros === null) return 'is still waiting when the run ends';
  const time = `at ${formatTime(completedAtMicros)}`;
  if (outcome === 'unknown') return `gives up without a reply ${time}`;
  if (outcome === 'fail')
    return `learns ${time} that it has failed${reason ? ` (${formatFailureReason(reason)})` : ''}`;
  return result === null || result.kind === 'done'
    ? `gets an acknowledgement ${time}`
    : `gets ${resultText(result)}${answeredBy ? ` from ${answeredBy}` : ''} ${time}`;
};

/** Says what a client was told in place of the required result. */
export const explainResult = (run: Run, client: NodeId, required: string): readonly string[] => {
  const requests = run.operations.filter((each) => each.client === client);
  const last = requests.at(-1);
  if (last === undefined) return [`${client} sent no request.`];
  const earlier = requests.slice(0, -1).findLast((each) => matchesValue(outcomeOf(each), required));
  return [
    `${client} asks to ${formatOperationAsTask(last.operation)} at ${formatTime(last.invokedAtMicros)}, and ${describeReply(last)}.`,
    earlier
      ? `Its request at ${formatTime(earlier.invokedAtMicros)} did have the required result, but only a client’s latest request counts.`
      : '',
  ];
};
