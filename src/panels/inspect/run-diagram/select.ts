import { originOf } from '../../../kit/figures/columns.ts';
import type { InterruptibleTask } from '../../../narration/index.ts';
import {
  classifyMessages,
  isChannelAcknowledgement,
  isRedundantRetransmission,
  type NonRoutineMessages,
} from './classify.ts';
import type { LifelineNotesByEvent } from './notes.ts';
import type { MessageTrace, TracedEvent, TracedMessage } from './trace.ts';

/**
 * The messages that a message diagram draws, and the retries that it folds into a drawn message. The diagram's footer
 * counts all other messages.
 */
export interface MessagesToDraw {
  readonly drawn: ReadonlySet<TracedMessage>;
  /** Maps a retry to the latest drawn message that it repeats. */
  readonly folded: ReadonlyMap<TracedMessage, TracedMessage>;
}

interface Context extends MessageTrace, NonRoutineMessages, Pick<MessagesToDraw, 'drawn'> {
  readonly notes: LifelineNotesByEvent;
}

/**
 * One pass of the selection. It yields further messages that must be drawn, given those drawn so far. The caller adds
 * each to `drawn` before resuming the pass.
 */
type Pass = (context: Context) => Iterable<TracedMessage>;

/**
 * Lists the messages that the user dropped, delayed or duplicated. They are always drawn, because they are the point of
 * the example.
 */
const listTouched = ({ find, steps }: MessageTrace): readonly TracedMessage[] =>
  steps.flatMap(({ event }) =>
    event.kind === 'intervention' && 'message' in event.entry.intervention
      ? (event.touched ? [event.touched] : event.destroyed).flatMap((sent) => find(sent) ?? [])
      : [],
  );

/**
 * For each step that is drawn, yields the message that triggered it and the messages of the quorum that it completed.
 * Also yields the step's retries, so that a retried broadcast is never drawn in part.
 */
function* causes({ drawn, firstEvent, notes, repeats, steps }: Context) {
  const offset = steps[0]?.event.index ?? 0;
  for (const { event, sends, trigger } of steps.toReversed()) {
    if (event.index < firstEvent) return;
    const isSending = sends.some((each) => drawn.has(each));
    if (isSending) yield* sends.filter((each) => repeats.has(each));
    if (!isSending && !notes.get(event.index)?.some(({ node }) => node === event.node)) continue;
    if (trigger) yield trigger;
    yield* steps[originOf(event) - offset]?.quorum ?? [];
  }
}

const isAnswer = (message: TracedMessage): boolean =>
  message.sent.to === message.step.trigger?.sent.from && !isChannelAcknowledgement(message);

/**
 * If one reply to a routine broadcast is drawn, yields that whole broadcast and all its replies. A single reply would
 * be mistaken for the whole quorum.
 */
function* wholeRounds({ drawn, messages, originals }: Context) {
  const answers = messages.filter(isAnswer);
  const questions = new Set(
    answers.flatMap((answer) => {
      const { trigger } = answer.step;
      return trigger && drawn.has(answer) && !originals.has(answer) && !originals.has(trigger)
        ? trigger.step.sends.filter(({ sent }) => sent.message.type === trigger.sent.message.type)
        : [];
    }),
  );
  yield* questions;
  yield* answers.filter(({ step }) => step.trigger && questions.has(step.trigger));
}

/**
 * Yields the first messages of a repeated campaign (one server's messages in one term, view or ballot) if it has a text
 * box or any drawn message. Such a campaign is more than a retry.
 */
function* campaigns({ drawn, messages, notes, repeats }: Context) {
  const campaignOf = ({ epoch, sent }: TracedMessage): string => `${sent.from} ${epoch}`;
  const shown = new Set([...drawn].map(campaignOf));
  const starts = new Map<string, TracedEvent>(
    messages.toReversed().map((each) => [campaignOf(each), each.step]),
  );
  for (const message of repeats.keys()) {
    const { step } = message;
    const isStart = starts.get(campaignOf(message)) === step && step.trigger === undefined;
    if (isStart && (shown.has(campaignOf(message)) || notes.has(originOf(step.event))))
      yield message;
  }
}

/** Yields the replies to each drawn retry, except redundant ones. */
function* answers({ drawn, repeats }: Context) {
  for (const [message, original] of repeats) {
    const { trigger } = message.step;
    if (trigger && drawn.has(trigger) && !isRedundantRetransmission(message, original))
      yield message;
  }
}

/** For each drawn message that a timeout caused, yields the lost probe whose reply the timer was waiting for. */
function* lostProbes({ drawn, repeats, steps }: Context) {
  const offset = steps[0]?.event.index ?? 0;
  for (const { step } of drawn) {
    const [probe, other] =
      step.event.kind === 'timer' ? (steps[step.event.cause - offset]?.sends ?? []) : [];
    if (
      probe?.isLost &&
      probe.step.trigger === undefined &&
      !other &&
      !repeats.has(probe) &&
      !step.sends.some(({ sent }) => sent.message.type === probe.sent.message.type)
    )
      yield probe;
  }
}

const PASSES: readonly Pass[] = [causes, wholeRounds, campaigns, answers, lostProbes];

const foldRepeats = ({ drawn, repeats }: Context): MessagesToDraw['folded'] => {
  const latest = new Map<TracedMessage, TracedMessage>();
  const folded = new Map<TracedMessage, TracedMessage>();
  for (const [message, original] of repeats) {
    if (drawn.has(message)) latest.set(original, message);
    else folded.set(message, latest.get(original) ?? original);
  }
  return folded;
};

/**
 * Chooses which of a trace's messages the diagram draws. Routine messages such as heartbeats are normally omitted, but
 * are drawn if the run has nothing else.
 */
export function* selectMessages(
  trace: MessageTrace,
  notes: LifelineNotesByEvent,
): InterruptibleTask<MessagesToDraw> {
  const usual = classifyMessages(trace);
  const first = trace.messages.find(
    ({ step }) => step.event.index >= trace.firstEvent && !step.trigger,
  );
  const classes =
    usual.originals.size > 0 ? usual : classifyMessages(trace, first?.sent.message.type);
  const drawn = new Set([...classes.originals, ...listTouched(trace)]);
  const context = { ...trace, ...classes, drawn, notes };
  yield;
  let count: number;
  do {
    count = drawn.size;
    for (const pass of PASSES) {
      for (const message of pass(context)) drawn.add(message);
      yield;
    }
  } while (drawn.size > count);
  return { drawn, folded: foldRepeats(context) };
}
