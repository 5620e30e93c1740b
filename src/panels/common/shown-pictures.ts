import { useEffect, useRef } from 'react';
import { createGlobalStore } from '../../runtime/stores.ts';

/** A picture that the Share dialog can save. */
export interface SavablePicture {
  readonly name: string;
  /** Downloads the picture, and returns the file's name. */
  readonly save: (format: 'svg' | 'png', signal: AbortSignal) => Promise<string>;
}

/** The pictures that the currently mounted views have registered with `useRegisterSavablePicture`. */
export const savablePicturesOnScreen = createGlobalStore<readonly SavablePicture[]>(() => []);

/** Registers a view's picture in the Share dialog's menu, for as long as the view is mounted and `save` is not null. */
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
