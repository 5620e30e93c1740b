import { type RefObject, useEffect, useRef } from 'react';
import { resultOf } from '../../../session/role-play/page-text.ts';
import type { RolePlayState } from '../../../session/role-play/player.ts';

/** Gives the focus to the caption whenever it has a new question, result or score. Returns the caption's ref. */
export const useCaptionFocus = (state: RolePlayState): RefObject<HTMLParagraphElement | null> => {
  const caption = useRef<HTMLParagraphElement>(null);
  const { firstChoices, isOver, question, shown } = state;
  const stepSubject = shown ? resultOf(state) : question;
  const subject = isOver ? firstChoices : stepSubject;
  useEffect(() => {
    const { activeElement, body } = document;
    // A dialog keeps the focus, and so does the page around an embed.
    const isFree =
      activeElement === body
        ? document.hasFocus()
        : caption.current?.closest('main')?.contains(activeElement);
    if (subject && isFree) caption.current?.focus({ preventScroll: true });
  }, [subject]);
  return caption;
};
