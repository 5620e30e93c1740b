import { withModule } from '../free-play/start-again.ts';
import type { Session } from '../store.ts';

/** Uses the commands of By hand, once their code has loaded. */
export const withByHand = (
  own: Session,
  use: (commands: typeof import('./commands.ts')) => void,
): void => withModule(own, () => import('./commands.ts'), use);

/** Stops time, or lets time and any held messages go on. */
export const toggleByHand = (own: Session): void =>
  withByHand(own, ({ letTimeRun, stopTimeIn }) =>
    (own.playback.theRun().world.isHolding ? letTimeRun : stopTimeIn)(own),
  );
