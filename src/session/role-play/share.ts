import { type RolePlayView, rolePlayAddress } from '../../scenario/links/role-play-address.ts';
import type { RolePlayController } from './player.ts';

/** The addresses with which a role play on screen can be shared. A slide or an embed always names its last decision. */
export interface RolePlayLinks {
  /** The decision on screen, and the result if one is shown. */
  readonly moment: string;
  readonly start: string;
  readonly embeddedMoment: string;
  readonly wholeSlide: string;
  readonly restSlide: string;
  /** The address of a slide with only the current decision, which plays the choice on screen before the correct one. */
  readonly singleSlide: string;
}

/**
 * Returns the addresses for sharing what a role play shows. The final list of first choices is the user's own, so from
 * there the links lead to the start.
 */
export const rolePlayLinksOf = (player: RolePlayController, note?: string): RolePlayLinks => {
  const { index: shownIndex, isOver, question, shown } = player.store.getState();
  const index = isOver ? 0 : shownIndex;
  const choiceIndex =
    shown && !isOver ? question.decision.options.indexOf(shown.option) : undefined;
  const lastIndex = player.decisions.length - 1;
  const here = (view: RolePlayView): string => rolePlayAddress(player.protocol.id, index, view);
  return {
    moment: here({ choiceIndex, note }),
    start: rolePlayAddress(player.protocol.id),
    embeddedMoment: here({ lastIndex, choiceIndex, note }),
    wholeSlide: rolePlayAddress(player.protocol.id, 0, { lastIndex }),
    restSlide: here({ lastIndex }),
    singleSlide: here({ lastIndex: index, showIndex: choiceIndex }),
  };
};
