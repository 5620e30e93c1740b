import type { ClientCard } from '../../narration/results.ts';
import { textWidth } from '../labels/text-fit.ts';
import { type CardStatusLine, type CardText, ICON_WIDTH, plainTextWidth } from './card-layout.ts';

/** A status line with a time, whose words may be empty. */
export interface StatusLineWithTime {
  readonly words: string;
  readonly hasIcon: boolean;
  readonly text: Pick<CardText, 'x' | 'y' | 'width' | 'isCondensed'>;
}

const MAX_CONDENSING = 1.15;
const MAX_TIME_CONDENSING = 1.45;

/**
 * Returns the alternative words to put before the time, longest first. Words that report siblings or a changed value
 * are never dropped entirely.
 */
const wordingsOf = (
  { isDated, state, status }: ClientCard,
  choices: readonly string[],
): readonly string[] => {
  if (state === 'unknown') return ['gave up after', 'gave up', ''];
  if (choices.length > 1) return choices.slice(0, 2).map((each) => `${each} ·`);
  if (isDated) return [`${status} ·`];
  return state === 'waiting' ? [status, ''] : [`${status} in`, status, ''];
};

/** Fits a card's status and its time on their line. Returns null if only the status has room. */
export const layoutTimedStatus = (
  card: ClientCard,
  { choices, room, x, y }: CardStatusLine,
  time: string,
): StatusLineWithTime | null => {
  for (const words of wordingsOf(card, choices)) {
    const width = plainTextWidth(words && `${words} `) + textWidth(time);
    const hasIcon = words === '' || width + ICON_WIDTH <= room;
    const indent = hasIcon ? ICON_WIDTH : 0;
    if (width > (words === '' ? MAX_TIME_CONDENSING : MAX_CONDENSING) * (room - indent)) continue;
    const text = {
      x: x + indent,
      y,
      width: Math.min(width, room - indent),
      isCondensed: width > room - indent,
    };
    return { words, hasIcon, text };
  }
  return null;
};
