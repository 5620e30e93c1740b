import {
  type CaptionTopic,
  captionTopicsIn,
  hasOnlyNewTopics,
  isResultOfAnnouncedRequest,
  type PlayCaption,
} from '../../narration/index.ts';
import { clamp } from '../../sim/data/arithmetic.ts';

const MILLIS_PER_WORD = 240;
const MIN_READING_MILLIS = 1_500;
const MAX_READING_MILLIS = 5_000;
/**
 * The reading time per word for a step's caption. It is shorter than for other captions, because the clock waits for a
 * step, and many of its words are short names.
 */
const MILLIS_PER_WORD_OF_STEP = 220;
const MAX_STEP_MILLIS = { election: 5_500, ordinary: 3_800, decisive: 6_500 } as const;
/** The longest real time that a result waits in the queue. After that it is dropped as out of date. */
const MAX_WAIT_MILLIS = 8_000;

/** A caption, and the real time for which it has been shown or has been queued. */
interface Timed {
  readonly playCaption: PlayCaption;
  readonly millis: number;
}

/** The queue of captions during Play: the caption shown, and those waiting for their turn, oldest first. */
export interface CaptionQueue {
  readonly shown: Timed | null;
  readonly waiting: readonly Timed[];
  /** The topics of the results that have been shown, so that later captions do not repeat them. */
  readonly told: ReadonlySet<CaptionTopic>;
  /** The caption of the last action's ending, which is shown again when nothing else is waiting. */
  readonly rest?: PlayCaption | undefined;
}

/** Returns the real time for which a caption stays, unless the user acts, its result arrives or it stops being true. */
export const captionReadingMillisOf = ({ step, text }: PlayCaption): number =>
  clamp(
    text.split(' ').length * (step ? MILLIS_PER_WORD_OF_STEP : MILLIS_PER_WORD),
    MIN_READING_MILLIS,
    step ? MAX_STEP_MILLIS[step] : MAX_READING_MILLIS,
  );

/**
 * Returns the real time needed to finish reading the caption shown and the queued steps. An ending needs no time,
 * because its caption stays on screen.
 */
export const queuedCaptionReadingMillisOf = ({ shown, waiting }: CaptionQueue): number =>
  waiting.reduce(
    (sum, { playCaption }) => sum + (playCaption.step ? captionReadingMillisOf(playCaption) : 0),
    shown && !shown.playCaption.stop.ending
      ? Math.max(0, captionReadingMillisOf(shown.playCaption) - shown.millis)
      : 0,
  );

/** Ends the reading time of the caption shown. */
export const markCaptionRead = ({ shown, ...ticker }: CaptionQueue): CaptionQueue => ({
  ...ticker,
  shown: shown && { ...shown, millis: captionReadingMillisOf(shown.playCaption) },
});

const isEchoOf = ({ echoes }: PlayCaption, shown: Timed | null): boolean =>
  echoes !== undefined && shown !== null && captionTopicsIn(shown.playCaption).includes(echoes);

/** Returns true if the caption of a step, an election's result or an ending is still waiting in the queue. */
export const hasQueuedCaption = ({ shown, waiting }: CaptionQueue): boolean =>
  waiting.some(({ playCaption }) =>
    playCaption.stop.ending
      ? !isEchoOf(playCaption, shown)
      : playCaption.step !== undefined || playCaption.stop.kind === 'elected',
  );

/**
 * Returns a queue that shows `playCaption`, if there is one, and then `steps`. The topics in `told` count as already
 * shown.
 */
export const startCaptionQueue = (
  playCaption: PlayCaption | undefined,
  told: readonly CaptionTopic[] = [],
  steps: readonly PlayCaption[] = [],
): CaptionQueue => ({
  shown: playCaption ? { playCaption, millis: 0 } : null,
  waiting: steps.map((step) => ({ playCaption: step, millis: 0 })),
  told: new Set(told),
  rest: playCaption?.stop.ending && playCaption,
});

/**
 * Removes the conflicts that have ended from the topics already shown, so that a new conflict at the same key or index
 * gets a caption.
 */
export const forgetResolvedConflicts = (
  ticker: CaptionQueue,
  before: readonly PlayCaption[],
  now: readonly PlayCaption[],
): CaptionQueue => {
  const open = now.flatMap(captionTopicsIn);
  const ended = before.flatMap(captionTopicsIn).filter((topic) => !open.includes(topic));
  return ended.length === 0
    ? ticker
    : { ...ticker, told: new Set([...ticker.told].filter((topic) => !ended.includes(topic))) };
};

/**
 * Returns true if a conflict's caption must wait. It waits for one queued caption about an election or a recovery,
 * which may have caused the conflict, and it does not replace an experiment's prompt or answer.
 */
const holdsBackConflict = (
  shown: PlayCaption | undefined,
  next: PlayCaption | undefined,
): boolean =>
  next
    ? ['elected', 'recovered'].includes(next.stop.kind) && next.stop.kind !== shown?.stop.kind
    : Boolean(shown?.stop.turn ?? shown?.stop.question);

/**
 * Returns the ending whose caption stays once the queue is empty. Returns undefined if background traffic has sent a
 * request since that ending.
 */
const findRest = ({ rest }: CaptionQueue, news: readonly Timed[]): PlayCaption | undefined => {
  const ending = news.findLast(({ playCaption }) => playCaption.stop.ending)?.playCaption ?? rest;
  const isOvertaken = news.some(
    ({ playCaption: { request } }) =>
      request && ending && request.invokedByEvent > ending.stop.event,
  );
  return isOvertaken ? undefined : ending;
};

/**
 * Returns the index of the caption to show next, normally the latest of the most serious ones. Nothing queued after a
 * step is shown before that step, since the step explains what follows it.
 */
const indexOfNext = (news: readonly PlayCaption[]): number => {
  const stepIndex = news.findIndex(({ step }) => step);
  if (stepIndex < 0) {
    const gravities = news.map(({ gravity }) => gravity);
    return gravities.lastIndexOf(Math.max(...gravities));
  }
  const gravities = news.slice(0, stepIndex + 1).map(({ gravity }) => gravity);
  return gravities.indexOf(Math.max(...gravities));
};

/**
 * Advances the caption queue by one frame. An action or a scene is shown at once. Otherwise, once the current caption
 * has been read, the most serious result is shown. `conflicts` are the conflicts between replicas that exist now. They
 * are not queued, and so are never out of date or skipped.
 */
export const advanceCaptionQueue = (
  ticker: CaptionQueue,
  arrived: readonly PlayCaption[],
  elapsedMillis: number,
  isCurrent: (playCaption: PlayCaption) => boolean,
  conflicts: readonly PlayCaption[] = [],
): CaptionQueue => {
  const { told } = ticker;
  const age = (each: Timed): Timed => ({ ...each, millis: each.millis + elapsedMillis });
  const all = [
    ...ticker.waiting.map(age),
    ...arrived.map((playCaption) => ({ playCaption, millis: 0 })),
  ];
  const actionIndex = all.findLastIndex(
    ({ playCaption: { stop } }) => stop.action || stop.type === 'scene',
  );
  const action = all[actionIndex];
  // Drop the ordinary results queued before the action, because they would be mistaken for its results.
  if (action !== undefined)
    return {
      told,
      shown: action,
      waiting: all.filter(
        ({ playCaption: { gravity, stop } }, index) =>
          index > actionIndex || (gravity > 0 && !stop.ending && !stop.action),
      ),
    };
  const shown = ticker.shown && age(ticker.shown);
  const stays = ({ playCaption, millis }: Timed): boolean =>
    millis < captionReadingMillisOf(playCaption) &&
    isCurrent(playCaption) &&
    !all.some((each) => isResultOfAnnouncedRequest(each.playCaption, playCaption));
  const rest = findRest(ticker, all);
  if (shown && stays(shown)) return { shown, waiting: all, told, rest };
  const show = (playCaption: PlayCaption, waiting: readonly Timed[]): CaptionQueue => ({
    shown: { playCaption, millis: 0 },
    waiting,
    rest,
    told: new Set([...told, ...captionTopicsIn(playCaption)]),
  });
  const news = all.filter(({ playCaption, millis }) =>
    // An ending is shown however long it has waited, because no later caption will replace it.
    playCaption.stop.ending
      ? !isEchoOf(playCaption, shown)
      : (playCaption.step || millis < MAX_WAIT_MILLIS) &&
        isCurrent(playCaption) &&
        hasOnlyNewTopics(playCaption, told),
  );
  const gravest = Math.max(...news.map(({ playCaption }) => playCaption.gravity));
  const index = indexOfNext(news.map(({ playCaption }) => playCaption));
  const next = news[index]?.playCaption;
  const conflict = conflicts.findLast((each) => hasOnlyNewTopics(each, told));
  if (conflict && conflict.gravity >= gravest && !holdsBackConflict(shown?.playCaption, next))
    return show(conflict, news);
  if (next) return show(next, news.slice(index + 1));
  const isDisplaced =
    rest &&
    shown &&
    shown.playCaption !== rest &&
    !isEchoOf(rest, shown) &&
    // Do not replace a violation that came after the ending and is more serious than the ending.
    !(shown.playCaption.stop.kind === 'violated' && shown.playCaption.gravity > rest.gravity) &&
    (rest.hasLastWord || !isCurrent(shown.playCaption));
  return isDisplaced && isCurrent(rest) ? show(rest, []) : { shown, waiting: [], told, rest };
};
