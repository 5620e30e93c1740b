import { playWithoutRule } from '../safeguards/play.ts';
import type { Session } from '../store.ts';
import type { MainButtonSuggestion } from './rank-suggestions.ts';
import { performFreePlayStep } from './take-step.ts';

/** Carries out the main button's suggestion, unless the button is disabled or now shows a different suggestion. */
export const acceptMainSuggestion = (session: Session, offer: MainButtonSuggestion): void => {
  const { held, mainSuggestion, movable } = session.store.getState();
  if (offer !== mainSuggestion || held?.isGliding) return;
  if (offer.kind === 'finding') playWithoutRule(session, offer.finding);
  else if (offer.kind === 'crash') movable?.pickUp(offer.crash.action, { glides: true });
  else if (offer.kind === 'step') performFreePlayStep(session, offer.step);
};
