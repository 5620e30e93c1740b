import { useEffect } from 'react';
import { useStore } from 'zustand';
import { pageSession } from '../../../session/store.ts';
import { SavePicture } from '../../common/SavePicture.tsx';
import { shownPictures } from '../../common/shown-pictures.ts';
import { useAction } from '../../common/use-async.ts';

/** Saves the open views' pictures in an exported file, which has no Share. */
export const StandalonePictures = () => {
  const { error, run } = useAction();
  const hasPictures = useStore(shownPictures, ({ length }) => length > 0);
  useEffect(() => {
    if (error !== undefined) pageSession.announce(error);
  }, [error]);
  return hasPictures && <SavePicture pictures={[]} run={run} />;
};
