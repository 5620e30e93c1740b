import { linkToLocation } from '../../../session/routing/address.ts';
import { shareUrl } from '../../../session/routing/public-site.ts';
import { sharedViewOf } from '../../../session/routing/shared-view.ts';
import { pageSession } from '../../../session/store.ts';
import { useAsync } from '../../common/use-async.ts';
import { FullScreenQrCode } from './QrCode.tsx';

const loadUrl = async (): Promise<string | null> => {
  if (pageSession.store.getState().run === null) return shareUrl(location.href);
  const link = await linkToLocation(sharedViewOf(pageSession));
  return link.kind === 'link' ? link.url : null;
};

/** A full-screen QR code for a presentation. It links to what was on screen when the code was opened. */
export const PresentedQrCode = ({ onClose }: { readonly onClose: () => void }) => {
  const { error, value } = useAsync(loadUrl);
  // If making the link failed, as when its module cannot be loaded, the page's current address is used instead.
  const url = error === undefined ? value : shareUrl(location.href);
  return url !== undefined && <FullScreenQrCode url={url} onClose={onClose} />;
};
