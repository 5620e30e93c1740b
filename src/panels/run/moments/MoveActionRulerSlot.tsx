import type { ReactNode } from 'react';
import { type SessionState, useSession } from '../../../session/store.ts';
import { lazyComponent } from '../../../ui/lazy-component.tsx';

interface MoveActionRulerSlotProps {
  readonly isWide: boolean;
  readonly children: ReactNode;
}

const Ruler = lazyComponent<MoveActionRulerSlotProps>(
  async () => (await import('./MoveActionRuler.tsx')).MoveActionRuler,
  ({ children }) => children,
);
const InvitationButton = lazyComponent(
  async () => (await import('./MoveActionRuler.tsx')).MoveFaultButton,
);

/**
 * Loads the code of the ruler (the control for moving an action in time) ahead of a click. A failure is ignored here,
 * and reported when the ruler is needed.
 */
export const preloadMoveActionRuler = (): void => void Ruler.preload().catch(() => {});

/** Shows the ruler in place of its children while the user is moving an action in time. */
export const MoveActionRulerSlot = (props: MoveActionRulerSlotProps) =>
  useSession(({ held }) => held !== null) ? <Ruler {...props} /> : props.children;

/**
 * Returns whether the invitation to move a fault needs a button of its own. It does not if it is about the last crash
 * and the main button has a suggestion, because the main button then suggests moving that crash itself.
 */
const needsInvitation = ({ mainSuggestion, movable }: SessionState): boolean =>
  Boolean(movable?.invitation) &&
  !(mainSuggestion && movable?.invitation?.action === movable?.crash?.action);

/** The invitation to move a fault, for a layout without a timeline. */
export const MoveFaultHintSlot = () => useSession(needsInvitation) && <InvitationButton />;
