import { playWithoutRule } from '../safeguards/play.ts';
import type { Session } from '../store.ts';
import type { MainOffer } from './rank-offers.ts';
import { takeStep } from './take-step.ts';

/** Carries out the main button's suggestion, unless the button is disabled or now shows a different suggestion. */
export const takeOffer = (session: Session, offer: MainOffer): void => {
  const { held, mainOffer, movable } = session.store.getState();
  if (offer !== mainOffer || held?.isGliding) return;
  if (offer.kind === 'finding') playWithoutRule(session, offer.finding);
  else if (offer.kind === 'crash') movable?.pickUp(offer.crash.action, { glides: true });
  else if (offer.kind === 'step') takeStep(session, offer.step);
};
