import { loadProtocol } from '../../protocols/index.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { arrangeToolbar } from '../actions/arrange-tools.ts';
import { sendNamedOperation } from '../actions/commands.ts';
import { openFreePlay, type TestFreePlaySession } from './open-free-play.ts';

/** Sends the toolbar's first request, if it has one. */
export const sendMainRequest = ({ run, session }: TestFreePlaySession): void => {
  const [named] = arrangeToolbar(run()).buttons;
  if (named) sendNamedOperation(run(), named, { client: null, server: null }, session);
};

/** Opens free play, and follows the main request and then some actions, each to its ending. */
export const playAfterRequest = async (
  id: string,
  actions: readonly ((play: TestFreePlaySession) => unknown)[],
  settings: Partial<Scenario> = {},
): Promise<TestFreePlaySession> => {
  const protocol = await loadProtocol(id);
  if (protocol === null) throw new Error(`There is no protocol "${id}".`);
  const play = await openFreePlay(protocol, undefined, settings);
  for (const act of [sendMainRequest, ...actions]) {
    act(play);
    play.follow();
  }
  return play;
};
