import { formatTime } from '../../kit/presentation/words.ts';
import { formatOperationAsTask } from '../../narration/text.ts';
import {
  describeClientWait,
  listWaitStepsAsText,
  type RequestWaitBreakdown,
  traceRequestWait,
} from '../../narration/waits.ts';
import { ScenarioError } from '../../sim/scenario/errors.ts';
import { UsageError } from '../command.ts';
import { playTo } from './report.ts';
import { type RunRequest, startRun } from './start-run.ts';

const formatText = (wait: RequestWaitBreakdown): string => {
  const { id, invokedAtMicros, operation } = wait.request;
  const { division, remarks, title } = describeClientWait(wait);
  const lines = [
    `${title}.`,
    division,
    ...remarks,
    ...listWaitStepsAsText(wait).map((step) => `- ${step}`),
  ];
  return `${formatTime(invokedAtMicros)}  ${id}, ${formatOperationAsTask(operation)}\n  ${lines.filter(Boolean).join('\n  ')}\n`;
};

const formatJson = (wait: RequestWaitBreakdown): string => {
  const { messageDelays, messages, micros, origin, parts, quorums, request, status, steps } = wait;
  const { division, remarks, title } = describeClientWait(wait);
  return JSON.stringify({
    request: request.id,
    operation: request.operation,
    invokedAtMicros: request.invokedAtMicros,
    status,
    micros,
    text: [`${title}.`, division, ...remarks].filter(Boolean).join(' '),
    parts,
    messageDelays,
    steps,
    origin,
    quorums,
    messages: messages.map(({ isDelayed: _isDelayed, progress: _progress, ...message }) => message),
  });
};

/** Writes what each request of a run waited for. Throws a UsageError if the scenario is invalid or stops early. */
export const writeWaits = (
  request: RunRequest,
  asJson: boolean,
  write: (text: string) => void,
): void => {
  try {
    const run = startRun(request, { monitors: false });
    const stopped = playTo(run, request.untilMicros);
    for (const { id } of run.operations) {
      const wait = traceRequestWait(run, id);
      if (wait) write(`${asJson ? formatJson(wait) : formatText(wait)}\n`);
    }
    if (stopped !== null) throw new UsageError(stopped);
    if (run.operations.length === 0 && !asJson) write('No client sent a request in this run.\n');
  } catch (error) {
    throw error instanceof ScenarioError ? new UsageError(error.message) : error;
  }
};
