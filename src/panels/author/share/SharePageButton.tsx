import { type ReactNode, useState } from 'react';
import { replaceAddress } from '../../../session/routing/browser-history.ts';
import { Button } from '../../../ui/Button.tsx';
import { ShareIcon } from '../../../ui/icons.tsx';
import { lazyComponent } from '../../../ui/lazy-component.tsx';
import type { SharedPage } from './SharePage.tsx';

const SharePage = lazyComponent(async () => (await import('./SharePage.tsx')).SharePage);

/** Where a Share dialog opens, and how it closes. */
export interface SharePlacement {
  readonly anchor: HTMLElement;
  readonly onClose: () => void;
}

/** The Share button of a page other than a run. It calls `open` at each click, for the dialog to show. */
export const ShareButton = ({
  open,
}: {
  readonly open: (placement: SharePlacement) => ReactNode;
}) => {
  const [dialog, setDialog] = useState<ReactNode>(null);
  const onClose = (): void => setDialog(null);
  return (
    <>
      <Button
        large
        look="bare"
        aria-haspopup="dialog"
        onClick={({ currentTarget }) => setDialog(open({ anchor: currentTarget, onClose }))}
      >
        <ShareIcon />
        Share
      </Button>
      {dialog}
    </>
  );
};

interface SharePageButtonProps {
  readonly pageNow: () => SharedPage;
  /** Set for a page that keeps its own address up to date. */
  readonly keepsAddress?: boolean;
}

/** Shares a page as it is at the click. */
export const SharePageButton = ({ keepsAddress, pageNow }: SharePageButtonProps) => (
  <ShareButton
    open={(placement) => {
      const page = pageNow();
      // Updating the address also lets a reload restore the page.
      if (!keepsAddress) replaceAddress(page.hash);
      return <SharePage {...page} {...placement} />;
    }}
  />
);
