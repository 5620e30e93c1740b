import { withLoadedModule } from '../free-play/start-again.ts';
import type { Session } from '../store.ts';

/** Loads the module of By hand mode's commands, and calls `use` with it. */
export const withByHandCommands = (
  session: Session,
  use: (commands: typeof import('./commands.ts')) => void,
): void => withLoadedModule(session, () => import('./commands.ts'), use);

/** Enters By hand mode, or leaves it and releases any held messages. */
export const toggleByHand = (session: Session): void =>
  withByHandCommands(session, ({ leaveByHandMode, enterByHandMode }) =>
    (session.playback.theRun().world.isHolding ? leaveByHandMode : enterByHandMode)(session),
  );
