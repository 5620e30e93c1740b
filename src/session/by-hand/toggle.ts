import { withModule } from '../free-play/start-again.ts';
import type { Session } from '../store.ts';

/** Loads the module of By hand mode's commands, and calls `use` with it. */
export const withByHand = (
  own: Session,
  use: (commands: typeof import('./commands.ts')) => void,
): void => withModule(own, () => import('./commands.ts'), use);

/** Enters By hand mode, or leaves it and releases any held messages. */
export const toggleByHand = (own: Session): void =>
  withByHand(own, ({ letTimeRun, stopTimeIn }) =>
    (own.playback.theRun().world.isHolding ? letTimeRun : stopTimeIn)(own),
  );
