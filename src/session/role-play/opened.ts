import { createGlobalStore } from '../../runtime/stores.ts';
import type { RolePlayController, RolePlayState } from './player.ts';

/** A note that the sharer of a link has written about one decision. */
export interface SharedDecisionNote {
  readonly index: number;
  readonly text: string;
}

/** A role play, and the way back to the run or page from which it was opened. */
export interface OpenedRolePlay {
  readonly player: RolePlayController;
  readonly leave: () => void;
  /** Identifies the slide for which the role play was opened. A different slide gets a new player. */
  readonly slideKey: string;
  readonly note: SharedDecisionNote | undefined;
}

/**
 * The role play that the route `role-play` shows. It has a store of its own, because its player contains a session, and
 * so cannot be part of a session's route.
 */
export const useOpenedRolePlay = createGlobalStore<OpenedRolePlay | null>(() => null);

/** Returns a link's note while its decision is on screen. */
export const noteAtDecision = (
  note: SharedDecisionNote | undefined,
  { index, isOver }: RolePlayState,
): string | undefined => (note?.index === index && !isOver ? note.text : undefined);
