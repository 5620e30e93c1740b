import { Status } from '../../../ui/Status.tsx';
import { SavePicture } from '../../common/SavePicture.tsx';
import { useAction } from '../../common/use-async.ts';
import styles from './SharePopover.module.css';
import type { SharedPicture } from './shared-picture.ts';

/** The menu that saves pictures, with a status line of its own. */
export const PictureButton = ({ others = [], ...first }: SharedPicture) => {
  const { error, run, status } = useAction();
  return (
    <div>
      <SavePicture pictures={[first, ...others]} run={run} />
      <Status className={styles[error === undefined ? 'note' : 'bad']}>{error ?? status}</Status>
    </div>
  );
};
