import { createGlobalStore } from '../../runtime/stores.ts';
import type { RolePlayer, RolePlayState } from './player.ts';

/** The words of the person who shared a decision. */
export interface DecisionNote {
  readonly index: number;
  readonly text: string;
}

/** A role play, and the way back to the run or page from which it was opened. */
export interface OpenedRolePlay {
  readonly player: RolePlayer;
  readonly leave: () => void;
  /** Identifies the slide that it was opened for. Another slide gets another player. */
  readonly slideKey: string;
  readonly note: DecisionNote | undefined;
}

/** The role play that the route `role-play` shows. Its player has a session, so a session's route cannot hold it. */
export const useOpenedRolePlay = createGlobalStore<OpenedRolePlay | null>(() => null);

/** Returns a link's note while its decision is on screen. */
export const noteAtDecision = (
  note: DecisionNote | undefined,
  { index, isOver }: RolePlayState,
): string | undefined => (note?.index === index && !isOver ? note.text : undefined);
