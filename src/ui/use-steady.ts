import { type PointerEvent, useState } from 'react';

/**
 * Returns a menu's content, and handlers for the menu's element. The content stays as it was while the pointer is over
 * the menu, and after a touch or a key, so that a run that plays on cannot replace the item that is being chosen.
 */
export const useSteady = <Content extends object>(live: Content) => {
  const [held, setHeld] = useState<Content | null>(null);
  const hold = (): void => setHeld(held ?? live);
  const handlers = {
    onPointerMove: hold,
    onPointerDown: hold,
    onKeyDownCapture: hold,
    // The user's own choice, such as a radio button, may change the other items.
    onClick: () => setHeld(null),
    // A finger leaves before its click arrives.
    onPointerLeave: ({ pointerType }: PointerEvent) => pointerType === 'mouse' && setHeld(null),
  };
  return [held ?? live, handlers] as const;
};
