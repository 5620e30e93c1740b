import type { CausalDirection } from '../history/causality.ts';
import type { Session } from '../store.ts';
import { causalHighlightOf, highlightText } from './causal-highlight.ts';

/** Highlights the selected event's causes or effects, and announces their number. */
export const highlightCausesOrEffects = (session: Session, direction: CausalDirection): void => {
  session.setCausalDirection(direction);
  const highlight = causalHighlightOf(session.store.getState());
  if (highlight !== null) session.say(highlightText(highlight));
};
