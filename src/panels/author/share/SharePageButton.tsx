import { useState } from 'react';
import { replaceAddress } from '../../../session/routing/browser-history.ts';
import { Button } from '../../../ui/Button.tsx';
import { ShareIcon } from '../../../ui/icons.tsx';
import { lazyComponent } from '../../../ui/lazy-component.tsx';
import type { SharedPage } from './SharePage.tsx';

const SharePage = lazyComponent(async () => (await import('./SharePage.tsx')).SharePage);

interface SharePageButtonProps {
  readonly pageNow: () => SharedPage;
  /** Set for a page that keeps its own address up to date. */
  readonly keepsAddress?: boolean;
}

/** The Share button of a page other than a run. */
export const SharePageButton = ({ keepsAddress, pageNow }: SharePageButtonProps) => {
  const [shared, setShared] = useState<SharedPage & { readonly anchor: HTMLElement }>();
  const open = (anchor: HTMLElement): void => {
    const page = pageNow();
    // Updating the address also lets a reload restore the page.
    if (!keepsAddress) replaceAddress(page.hash);
    setShared({ ...page, anchor });
  };
  return (
    <>
      <Button
        large
        look="bare"
        aria-haspopup="dialog"
        onClick={({ currentTarget }) => open(currentTarget)}
      >
        <ShareIcon />
        Share
      </Button>
      {shared && <SharePage {...shared} onClose={() => setShared(undefined)} />}
    </>
  );
};
