import { useState } from 'react';
import type { LabSession } from '../../../session/labs/lab-session.ts';
import { Button } from '../../../ui/Button.tsx';
import { ShareIcon } from '../../../ui/icons.tsx';
import { lazyComponent } from '../../../ui/lazy-component.tsx';
import { usePauseWhileOpen } from '../../common/use-pause-while-open.ts';

const LabShare = lazyComponent(async () => (await import('./LabShare.tsx')).LabShare);

/** The Share button of a lab. */
export const LabShareButton = ({ session }: { readonly session: LabSession }) => {
  const [anchor, setAnchor] = useState<HTMLElement | null>(null);
  usePauseWhileOpen(anchor !== null);
  return (
    <>
      <Button
        id="share"
        large
        variant="bare"
        aria-haspopup="dialog"
        onClick={({ currentTarget }) => setAnchor(currentTarget)}
      >
        <ShareIcon />
        Share
      </Button>
      {anchor !== null && (
        <LabShare session={session} anchor={anchor} onClose={() => setAnchor(null)} />
      )}
    </>
  );
};
