import { formatCount, formatList, formatServers } from '../../kit/presentation/words.ts';
import { sum } from '../../sim/data/arithmetic.ts';
import { isServerId } from '../../sim/data/identifiers.ts';
import { formatOperationAsTask } from '../text/operations.ts';
import {
  describeSingleRegionWindow,
  describeSkippedServers,
  describeUnreachableServers,
  listOutagesAndElections,
} from './describe-lanes.ts';
import type {
  CriticalPathOrigin,
  CriticalPathStep,
  MessageDuringWait,
  QuorumDuringWait,
  RequestWaitBreakdown,
  WaitCategory,
} from './request-wait.ts';
import {
  roundStepDurations,
  roundWaitPartDurations,
  type StepWithRoundedDuration,
} from './round-steps.ts';
import { timerName } from './timer-names.ts';
import { formatWaitDuration } from './wait-time.ts';

/** The text that describes a client's wait for its reply. */
export interface WaitDescription {
  /** The heading: `c1 waited 300 ms for 4 messages in a row`. */
  readonly title: string;
  /** A sentence that breaks the wait down into its parts. Empty while the request is unanswered. */
  readonly division: string;
  /** Sentences about what else the reply had to wait for, besides the request's own messages. */
  readonly remarks: readonly string[];
}

type TimerStep = Extract<StepWithRoundedDuration, { readonly kind: 'timer' }>;

const isTimer = (step: StepWithRoundedDuration): step is TimerStep => step.kind === 'timer';

const QUEUES = { busy: 'queued', paused: 'paused', held: 'held' } as const;

/** Names a step of the wait in a word or two: `disk`, `election timeout`. */
export const waitStepName = (step: CriticalPathStep): string => {
  if (step.kind === 'timer') return timerName(step);
  if (step.kind === 'queued') return QUEUES[step.reason];
  if ('message' in step) return 'message';
  return step.kind === 'disk' ? 'disk' : 'another event';
};

const partWords = ({ origin, steps }: RequestWaitBreakdown, kind: WaitCategory): string => {
  const own = steps.filter((step) => step.kind === kind);
  switch (kind) {
    case 'client':
      return 'between client and server';
    case 'servers':
      return 'among the servers';
    case 'disk':
      return 'on disk';
    case 'queued':
      return [...new Set(own.map(waitStepName))].join(' or ');
    case 'timer': {
      const noun = own.some(({ node }) => isServerId(node)) ? 'timer' : 'timeout';
      return own.length > 1 ? `for ${noun}s` : `for a ${noun}`;
    }
    case 'other':
      return origin?.request ? 'for another request' : 'for another event';
  }
};

/** Returns a time and a phrase for each part of a wait that does not round to zero: `128 ms`, `among the servers`. */
export const describeWaitBreakdown = (
  wait: RequestWaitBreakdown,
): readonly { readonly kind: WaitCategory; readonly time: string; readonly words: string }[] =>
  roundWaitPartDurations(wait)
    .filter(({ micros }) => micros > 0)
    .map(({ kind, micros }) => ({
      kind,
      time: formatWaitDuration(micros),
      words: partWords(wait, kind),
    }));

const originText = (origin: CriticalPathOrigin): string => {
  const { node, request } = origin;
  const other =
    request && `${request.client}’s request to ${formatOperationAsTask(request.operation)}`;
  const when = other ? `earlier, after ${other}` : 'before this request';
  switch (origin.kind) {
    case 'request':
      return other ?? 'another request';
    case 'timer':
      return `${node}’s ${timerName(origin)}, which was ${origin.isForced ? 'fired by hand' : `set ${when}`}`;
    case 'message':
      return `a message that ${node} sent ${when}`;
    case 'disk':
      return `a disk write that ${node} began ${when}`;
    case 'start':
      return `the start of ${node}`;
    case 'action':
      return origin.isResume ? `the end of ${node}’s pause` : `an action that affected ${node}`;
  }
};

const totalOf = (steps: readonly StepWithRoundedDuration[]): string =>
  formatWaitDuration(sum(steps.map(({ micros }) => micros)));

const describeRetries = (
  { request: { client } }: RequestWaitBreakdown,
  timers: readonly TimerStep[],
): string | null => {
  const own = timers.filter(({ node }) => node === client);
  const last = own.at(-1);
  if (last === undefined) return null;
  const names = own.map(timerName);
  const counts = [...new Set(names)].map((name) =>
    formatCount(names.filter((each) => each === name).length, name),
  );
  const awaited = own.length === 1 ? `its ${timerName(last)}` : formatList(counts);
  const next = last.asked.length === 0 ? 'gave up' : `asked ${formatServers(last.asked)}`;
  return `${client} waited ${totalOf(own)} for ${awaited}, and then ${next}.`;
};

const MAX_NAMED_TIMERS = 2;

const describeCauses = (
  { origin, request, status }: RequestWaitBreakdown,
  timers: readonly TimerStep[],
): string | null => {
  const later = timers.filter(
    ({ fromMicros, node }) => node !== request.client && fromMicros > request.invokedAtMicros,
  );
  const names = [...new Set(later.map((step) => `${step.node}’s ${timerName(step)}`))];
  const causes = [
    origin && originText(origin),
    names.length > MAX_NAMED_TIMERS ? formatCount(later.length, 'timer') : formatList(names),
  ].filter(Boolean);
  const subject = status === 'answered' ? 'The reply' : 'Giving up';
  return causes.length === 0 ? null : `${subject} followed ${causes.join(', and then ')}.`;
};

const describeRedirects = ({
  messages,
  request: { client },
  steps,
}: RequestWaitBreakdown): string | null => {
  const redirects = steps.flatMap((step, index) => {
    const next = steps[index + 1];
    if (step.kind !== 'client' || step.node !== client || next?.kind !== 'client') return [];
    return `${messages.find(({ id }) => id === step.message)?.from} redirected ${client} to ${next.node}.`;
  });
  return redirects.length > 1
    ? `${client} was redirected ${redirects.length} times.`
    : (redirects[0] ?? null);
};

/**
 * Returns a remark if the reply needed no message between servers. Such a quick reply does not show the protocol's
 * cost, since its work may come before or after.
 */
const describeLocalReply = ({ request, status, steps }: RequestWaitBreakdown): string | null =>
  status === 'answered' && steps.every(({ kind }) => kind === 'client' || kind === 'disk')
    ? `${request.answeredBy}’s reply followed no message between servers.`
    : null;

const titleOf = ({
  messageDelays,
  micros,
  parts,
  request: { client },
  status,
}: RequestWaitBreakdown): string => {
  const time = formatWaitDuration(micros);
  if (status === 'waiting') return `${client} has waited ${time} so far`;
  if (status !== 'answered')
    return `${client} ${status === 'crashed' ? 'crashed' : 'gave up'} after ${time}`;
  const isDirect = parts.every(
    ({ kind }) => kind === 'client' || kind === 'servers' || kind === 'disk',
  );
  return `${client} waited ${time} for ${isDirect ? `${messageDelays} messages in a row` : 'its reply'}`;
};

/** Says how long a client waited, how that time breaks down, and what the reply had to wait for. */
export const describeClientWait = (wait: RequestWaitBreakdown): WaitDescription => {
  const parts = describeWaitBreakdown(wait).map(({ time, words }) => `${time} ${words}`);
  const timers = roundStepDurations(wait).filter(isTimer);
  const causes = describeCauses(wait, timers);
  return {
    title: titleOf(wait),
    division: parts.length === 0 ? '' : `That is ${formatList(parts)}.`,
    remarks: [
      wait.origin ? causes : null,
      describeRetries(wait, timers),
      describeRedirects(wait),
      wait.origin ? null : causes,
      describeUnreachableServers(wait),
      describeSkippedServers(wait),
      describeLocalReply(wait),
      describeSingleRegionWindow(wait),
      wait.status === 'waiting' ? 'The critical path is known once the request ends.' : null,
    ].filter((remark) => remark !== null),
  };
};

/** Formats the size of a quorum: `3 of 5`. */
export const formatQuorumSize = ({ counts }: QuorumDuringWait): string =>
  formatList(counts.map(({ have, total }) => `${have} of ${total}`));

/** Says which server completed a quorum, and which servers are in it. */
export const describeQuorum = (quorum: QuorumDuringWait): string =>
  `${quorum.node} has ${quorum.counts.every(({ have, total }) => have === total) ? 'every answer' : 'a quorum'} (${formatQuorumSize(quorum)}): ${formatServers(quorum.members)}`;

/** Says which servers a request's last quorum waited for, if any. */
export const describeLastQuorum = ({ quorums }: RequestWaitBreakdown): string | undefined => {
  const last = quorums.at(-1);
  const others = last?.members.filter((id) => id !== last.node) ?? [];
  if (last === undefined || others.length === 0) return undefined;
  const isAll = last.counts.every(({ have, total }) => have === total);
  const lead = quorums.length > 1 ? `In the last of ${quorums.length} rounds, ` : '';
  const reason = isAll
    ? 'because it needed every answer'
    : `to make a quorum of ${formatQuorumSize(last)}`;
  return `${lead}${last.node} waited for ${formatServers(others)}, ${reason}.`;
};

/** Says how long a client waited for its reply: `c1 waited 77 ms to write x=tea.` */
export const describeLatency = ({
  micros,
  request: { client, operation },
}: RequestWaitBreakdown): string =>
  `${client} waited ${formatWaitDuration(micros)} to ${formatOperationAsTask(operation)}.`;

/** Says in a caption how long a client waited for its reply, and for what. */
export const summarizeWait = (wait: RequestWaitBreakdown): string => {
  const isDelayed = wait.parts.some(({ kind }) => kind === 'timer' || kind === 'other');
  const { division, remarks } = describeClientWait(wait);
  const cause = isDelayed ? remarks[0] : (describeLastQuorum(wait) ?? describeLocalReply(wait));
  return `${describeLatency(wait)} ${cause ?? division}`.trim();
};

const ROLES = {
  critical: '',
  counted: ', counted by the quorum',
  late: ', not waited for',
  other: '',
} as const;
const STATUSES = { delivered: '', lost: ', lost', 'in-flight': ', not yet delivered' } as const;

/** Describes a message by its sender, receiver and label, and says what became of it. */
export const describeWaitMessage = ({ from, label, role, status, to }: MessageDuringWait): string =>
  `${from} to ${to}, ${label}${STATUSES[status]}${ROLES[role]}`;

/** Formats one step of the critical path, the chain of events that led to the reply: `86 ms: c1 to n3, put x=tea`. */
export const describeCriticalPathStep = (
  { messages, origin }: RequestWaitBreakdown,
  step: StepWithRoundedDuration,
): string => {
  const time =
    step.micros === 0 && step.toMicros > step.fromMicros
      ? 'under 1 ms'
      : formatWaitDuration(step.micros);
  const message = 'message' in step && messages.find(({ id }) => id === step.message);
  if (message) return `${time}: ${describeWaitMessage(message)}`;
  if (step.kind === 'other' && origin) return `${time}: waiting for ${originText(origin)}`;
  if (step.kind === 'queued') return `${time}: ${waitStepName(step)} at ${step.node}`;
  return `${time}: ${step.node}’s ${step.kind === 'disk' ? 'disk write' : waitStepName(step)}`;
};

/** Returns the text form of a wait's diagram: the critical path with its quorums, the late and lost messages, and the outages and elections. */
export const listWaitStepsAsText = (wait: RequestWaitBreakdown): readonly string[] => {
  const steps = roundStepDurations(wait);
  const stepBefore = ({ atMicros, node }: QuorumDuringWait) =>
    steps.find((step) => step.node === node && step.toMicros >= atMicros) ?? steps[0];
  const others = wait.messages
    .filter(({ role, status }) => steps.length === 0 || role === 'late' || status === 'lost')
    .map(describeWaitMessage);
  return [
    ...steps.flatMap((step) => [
      describeCriticalPathStep(wait, step),
      ...wait.quorums.filter((quorum) => stepBefore(quorum) === step).map(describeQuorum),
    ]),
    ...[...new Set(others)].map((text) => {
      const count = others.filter((each) => each === text).length;
      return count > 1 ? `${text} (${count} times)` : text;
    }),
    ...listOutagesAndElections(wait),
  ];
};
