import { createGlobalStore } from '../../runtime/stores.ts';
import type { RolePlayer } from './player.ts';

/** A role play, and the way back to the run or page from which it was opened. */
export interface OpenedRolePlay {
  readonly player: RolePlayer;
  readonly leave: () => void;
}

/** The role play that the route `role-play` shows. Its player has a session, so a session's route cannot hold it. */
export const useOpenedRolePlay = createGlobalStore<OpenedRolePlay | null>(() => null);
