import { type RefObject, useLayoutEffect, useRef } from 'react';
import type { StepPseudocode } from '../../../../session/inspector/step-code.ts';
import type { EventRecord } from '../../../../sim/run/record.ts';
import { HEADER_AND_FOOTER_EMS } from '../use-row-compactness.ts';

/**
 * Each part of a step's card has a rank, and parts with lower ranks get space first. This is the rank of the protocol's
 * explanatory sentence, which precedes the first line of pseudocode (rank 0).
 */
export const SENTENCE_FIT_PRIORITY = -1;
/** The lowest rank. A card cut down to this rank shows only the step's input and output. */
export const BARE_STEP_FIT_PRIORITY = -2;
/**
 * The fraction of the panel's height that a newly opened card takes, if that much is free. It can exceed what the first
 * step needs, because later steps must fit in the same height.
 */
const OPENING_SHARE = 0.42;
/** The height that even a full panel keeps free: one line for the Waiting row, which appears and disappears. */
const SPARE_EMS = 1.5;

interface Panel {
  readonly card: HTMLElement;
  readonly content: HTMLElement;
  readonly body: HTMLElement;
  readonly frame: HTMLElement;
}

const panelOf = (card: HTMLElement | null): Panel | null => {
  const content = card?.parentElement;
  const [body, frame] = [content?.parentElement, card?.closest<HTMLElement>('[data-density]')];
  return card && content && body && frame ? { body, card, content, frame } : null;
};

/**
 * Shows the card's parts up to rank `leastRank`, and as many higher ranks as fit in `roomPixels`. Returns the card's
 * resulting height.
 */
const fill = (panel: Panel, leastRank: number, roomPixels: number): number => {
  const { card } = panel;
  const parts = [...card.querySelectorAll<HTMLElement>('[data-rank]')];
  const ranks = parts.map(({ dataset }) => Number(dataset['rank']));
  const showUpTo = (rank: number): number => {
    for (const part of parts) part.hidden = Number(part.dataset['rank']) > rank;
    return card.offsetHeight;
  };
  card.style.height = '';
  let [fitting, tooMany] = [leastRank, Math.max(leastRank, ...ranks) + 1];
  while (tooMany - fitting > 1) {
    const middle = Math.floor((fitting + tooMany) / 2);
    if (showUpTo(middle) <= roomPixels) fitting = middle;
    else tooMany = middle;
  }
  // On a slide with no room for everything, show the deciding line of pseudocode (rank 0) instead of the sentence. If
  // that is still too tall, also drop the output, which the stage shows anyway.
  if (fitting < 0 && ranks.includes(0) && isPresented(panel))
    for (const shown of [[0, BARE_STEP_FIT_PRIORITY], [0]]) {
      for (const part of parts) part.hidden = !shown.includes(Number(part.dataset['rank']));
      if (card.offsetHeight <= roomPixels) return card.offsetHeight;
    }
  return showUpTo(fitting);
};

const isPresented = ({ frame }: Panel): boolean =>
  frame.closest('[data-arrangement="presenting"]') !== null;

const emPixelsOf = ({ frame }: Panel): number =>
  Number.parseFloat(getComputedStyle(frame).fontSize);

/**
 * Returns the rank up to which a card is always filled. An audience cannot scroll, so in a presentation the variables
 * take priority over the deciding line and the sentence.
 */
const leastRankIn = (panel: Panel): number => (isPresented(panel) ? BARE_STEP_FIT_PRIORITY : 0);

/**
 * Returns the height for a card that has just opened. It may be more than is free, which makes the panel switch to
 * denser rows.
 */
const fitOpening = (panel: Panel, reasonRank: number): number => {
  const { body, card, content, frame } = panel;
  const { density } = frame.dataset;
  const emPixels = emPixelsOf(panel);
  // Whether the card may claim more than the free space, forcing denser rows. A presentation stops at `dense`, because
  // `densest` uses smaller type, and more pseudocode is not worth that.
  const asksForMore = density === 'roomy' || (density === 'dense' && !isPresented(panel));
  const totalPixels = asksForMore
    ? Math.min(body.clientHeight, frame.clientHeight - HEADER_AND_FOOTER_EMS * emPixels)
    : body.clientHeight - SPARE_EMS * emPixels;
  const roomPixels = Math.floor(totalPixels - content.offsetHeight + card.offsetHeight) - 1;
  const wantedPixels = Math.round(OPENING_SHARE * frame.clientHeight);
  return asksForMore
    ? Math.max(fill(panel, reasonRank, roomPixels), wantedPixels)
    : Math.max(fill(panel, leastRankIn(panel), roomPixels), Math.min(wantedPixels, roomPixels));
};

/**
 * Refills a card whose height is already chosen, and returns the height to use. When paused or presenting, the card
 * grows if the deciding line needs more space, and shrinks if it would otherwise hide a variable.
 */
const fitAgain = (panel: Panel, heightPixels: number, isPaused: boolean): number => {
  const { body, card, content } = panel;
  if (!isPaused && !isPresented(panel)) {
    fill(panel, BARE_STEP_FIT_PRIORITY, heightPixels);
    return heightPixels;
  }
  const roomPixels = Math.min(
    heightPixels,
    body.clientHeight - content.offsetHeight + card.offsetHeight,
  );
  return Math.max(fill(panel, leastRankIn(panel), roomPixels), roomPixels);
};

/**
 * Fits a step's card in a server's panel, showing as much pseudocode as the variables leave room for. Later steps get
 * the same height, so that the variables do not move.
 */
export const useFitStepToSpace = (
  card: RefObject<HTMLElement | null>,
  isEnabled: boolean,
  code: StepPseudocode | null,
  record: EventRecord | null,
  isPaused: boolean,
): void => {
  const kept = useRef({ frameSize: '', heightPixels: 0 });
  useLayoutEffect(() => {
    // Refit whenever `record` changes, because two steps without pseudocode have the same `code` (null) but different
    // sentences.
    void record;
    const panel = isEnabled && panelOf(card.current);
    if (!panel) return undefined;
    const { body, content, frame } = panel;
    const frameSize = (): string => `${frame.clientWidth} ${frame.clientHeight}`;
    const allSizes = (): string =>
      `${frameSize()} ${body.clientWidth} ${body.clientHeight} ${content.offsetHeight}`;
    let fittedSizes = '';
    let request = 0;
    const refit = (): void => {
      const { current } = kept;
      const { scrollTop } = body;
      const isKept = current.frameSize === frameSize();
      const barePixels =
        isPresented(panel) && frame.dataset['density'] !== 'roomy'
          ? fill(panel, BARE_STEP_FIT_PRIORITY, 0)
          : null;
      current.heightPixels = isKept
        ? fitAgain(panel, current.heightPixels, isPaused)
        : fitOpening(panel, code?.reasonRank ?? 0);
      const linePixels = isKept ? SPARE_EMS * emPixelsOf(panel) : 0;
      content.dataset['sparePixels'] =
        `${barePixels === null ? linePixels : current.heightPixels - barePixels}`;
      panel.card.style.height = `${current.heightPixels}px`;
      body.scrollTop = scrollTop;
      fittedSizes = allSizes();
    };
    // The panel's density settles over several renders, so the card's height is fixed only once it has stayed the same
    // for a whole frame.
    const fitNextFrame = (): void => {
      cancelAnimationFrame(request);
      request = requestAnimationFrame(() => {
        const { heightPixels } = kept.current;
        if (allSizes() !== fittedSizes) refit();
        if (heightPixels === kept.current.heightPixels) kept.current.frameSize = frameSize();
        else fitNextFrame();
      });
    };
    // Refit in a microtask, which runs after the rows below have wrapped and collapsed in their own layout effects, but
    // still before the paint.
    let isMounted = true;
    queueMicrotask(() => isMounted && refit());
    const sizes = new ResizeObserver(fitNextFrame);
    sizes.observe(body);
    sizes.observe(content);
    const densities = new MutationObserver(refit);
    densities.observe(frame, { attributeFilter: ['data-density'] });
    return () => {
      isMounted = false;
      cancelAnimationFrame(request);
      sizes.disconnect();
      densities.disconnect();
    };
  }, [card, code, isEnabled, isPaused, record]);
};
