import { type ReactNode, useState } from 'react';
import { replaceAddress } from '../../../session/routing/browser-history.ts';
import { Button } from '../../../ui/Button.tsx';
import { ShareIcon } from '../../../ui/icons.tsx';
import { lazyComponent } from '../../../ui/lazy-component.tsx';
import type { SharedPage } from './SharePage.tsx';

const SharePage = lazyComponent(async () => (await import('./SharePage.tsx')).SharePage);

/** Where a Share dialog opens, and how it closes. */
export interface ShareDialogPlacement {
  readonly anchor: HTMLElement;
  readonly onClose: () => void;
}

/** The Share button of a page other than a run. Each click calls `open`, which returns the dialog to show. */
export const ShareButton = ({
  open,
}: {
  readonly open: (placement: ShareDialogPlacement) => ReactNode;
}) => {
  const [dialog, setDialog] = useState<ReactNode>(null);
  const onClose = (): void => setDialog(null);
  return (
    <>
      <Button
        large
        variant="bare"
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
  /** True if the page keeps the browser's address up to date itself. Otherwise a click on Share updates it. */
  readonly keepsAddress?: boolean;
}

/** A Share button that shares the page in the state that it has at the click. */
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
