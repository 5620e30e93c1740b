import { playWithoutRule } from '../safeguards/play.ts';
import type { Session } from '../store.ts';
import type { MainOffer } from './rank-offers.ts';
import { takeStep } from './take-step.ts';

/** Does what the main button offers, unless it is grey or has moved on to another offer. */
export const takeOffer = (own: Session, offer: MainOffer): void => {
  const { held, mainOffer, movable } = own.store.getState();
  if (offer !== mainOffer || held?.isGliding) return;
  if (offer.kind === 'finding') playWithoutRule(own, offer.finding);
  else if (offer.kind === 'crash') movable?.pickUp(offer.crash.action, { glides: true });
  else if (offer.kind === 'step') takeStep(own, offer.step);
};
