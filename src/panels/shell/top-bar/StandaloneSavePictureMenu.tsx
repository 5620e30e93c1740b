import { useEffect } from 'react';
import { useStore } from 'zustand';
import { pageSession } from '../../../session/store.ts';
import { SavePictureMenu } from '../../common/SavePictureMenu.tsx';
import { savablePicturesOnScreen } from '../../common/shown-pictures.ts';
import { useAsyncAction } from '../../common/use-async.ts';

/**
 * The "Save picture" menu in an exported HTML file, which has no Share dialog. It saves the pictures of the views on
 * screen.
 */
export const StandaloneSavePictureMenu = () => {
  const { error, run } = useAsyncAction();
  const hasPictures = useStore(savablePicturesOnScreen, ({ length }) => length > 0);
  useEffect(() => {
    if (error !== undefined) pageSession.announce(error);
  }, [error]);
  return hasPictures && <SavePictureMenu pictures={[]} run={run} />;
};
