import { useEffect, useRef } from 'react';
import { createGlobalStore } from '../../runtime/stores.ts';

/** A picture that Share can save. */
export interface SavablePicture {
  readonly name: string;
  /** Downloads it, and returns the file's name. */
  readonly save: (format: 'svg' | 'png', signal: AbortSignal) => Promise<string>;
}

/** The pictures of the views on screen. */
export const savablePicturesOnScreen = createGlobalStore<readonly SavablePicture[]>(() => []);

/** Lists a view's picture in Share's menu, while the view is mounted and has one. */
export const useRegisterSavablePicture = (
  name: string,
  save: SavablePicture['save'] | null,
): void => {
  const latest = useRef(save);
  latest.current = save;
  const isShown = save !== null;
  useEffect(() => {
    if (!isShown) return;
    const picture: SavablePicture = {
      name,
      save: async (...request) => latest.current?.(...request) ?? '',
    };
    savablePicturesOnScreen.setState((all) => [...all, picture], true);
    return () =>
      savablePicturesOnScreen.setState((all) => all.filter((each) => each !== picture), true);
  }, [isShown, name]);
};
