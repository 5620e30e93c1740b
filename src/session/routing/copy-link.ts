import { copyText } from '../page/copy-text.ts';
import { pageSession } from '../store.ts';
import { linkToLocation } from './address.ts';
import { describeCopiedLink, isLocalAddress } from './public-site.ts';
import { sharedViewOf } from './shared-view.ts';

/**
 * Copies the current link, or opens the share dialog if the clipboard is unavailable or the captions
 * are still being updated, which the dialog waits for. Returns whether it was copied.
 */
export const copyLink = async (): Promise<boolean> => {
  const { ownWords, run } = pageSession.store.getState();
  if (run === null) return false;
  const link = await linkToLocation(sharedViewOf(pageSession));
  if (link.kind === 'link' && !ownWords?.isOutdated && (await copyText(link.url))) {
    pageSession.linkCopied();
    if (isLocalAddress(link.url)) pageSession.announce(describeCopiedLink(link.url));
    return true;
  }
  pageSession.openDialog('share');
  return false;
};
