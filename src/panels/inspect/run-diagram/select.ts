import { originOf } from '../../../kit/figures/columns.ts';
import type { Task } from '../../../narration/index.ts';
import { type Classes, classifyMessages, isReceipt, isRedundant } from './classify.ts';
import type { Notes } from './notes.ts';
import type { Step, Trace, TracedMessage } from './trace.ts';

/** The messages to draw and to fold. The footer counts the rest. */
export interface Selection {
  readonly drawn: ReadonlySet<TracedMessage>;
  /** Maps a retry to the latest drawn message that it repeats. */
  readonly folded: ReadonlyMap<TracedMessage, TracedMessage>;
}

interface Context extends Trace, Classes, Pick<Selection, 'drawn'> {
  readonly notes: Notes;
}

/** Yields messages that the drawn ones make necessary. Each is drawn before the pass continues. */
type Pass = (context: Context) => Iterable<TracedMessage>;

/** A message that the user dropped, delayed or duplicated is part of the example. */
const listTouched = ({ find, steps }: Trace): readonly TracedMessage[] =>
  steps.flatMap(({ event }) =>
    event.kind === 'intervention' && 'message' in event.entry.intervention
      ? (event.touched ? [event.touched] : event.destroyed).flatMap((sent) => find(sent) ?? [])
      : [],
  );

/** Nothing is drawn without its cause and its quorum, and no retried broadcast is drawn in part. */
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
  message.sent.to === message.step.trigger?.sent.from && !isReceipt(message);

/** One answer to a routine broadcast would pass for its quorum, so the whole round is drawn. */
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

/** A campaign that has a box, or that leads to anything drawn, is more than a retry. */
function* campaigns({ drawn, messages, notes, repeats }: Context) {
  const campaignOf = ({ epoch, sent }: TracedMessage): string => `${sent.from} ${epoch}`;
  const shown = new Set([...drawn].map(campaignOf));
  const starts = new Map<string, Step>(
    messages.toReversed().map((each) => [campaignOf(each), each.step]),
  );
  for (const message of repeats.keys()) {
    const { step } = message;
    const isStart = starts.get(campaignOf(message)) === step && step.trigger === undefined;
    if (isStart && (shown.has(campaignOf(message)) || notes.has(originOf(step.event))))
      yield message;
  }
}

/** A retry that is drawn has its answers. */
function* answers({ drawn, repeats }: Context) {
  for (const [message, original] of repeats) {
    const { trigger } = message.step;
    if (trigger && drawn.has(trigger) && !isRedundant(message, original)) yield message;
  }
}

/** A timeout is drawn with the lost probe that it waited for. */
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

const foldRepeats = ({ drawn, repeats }: Context): Selection['folded'] => {
  const latest = new Map<TracedMessage, TracedMessage>();
  const folded = new Map<TracedMessage, TracedMessage>();
  for (const [message, original] of repeats) {
    if (drawn.has(message)) latest.set(original, message);
    else folded.set(message, latest.get(original) ?? original);
  }
  return folded;
};

/** Chooses the messages of a diagram. A run with nothing but heartbeats shows those. */
export function* selectMessages(trace: Trace, notes: Notes): Task<Selection> {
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
