import { copyText } from '../page/copy-text.ts';
import { session } from '../store.ts';
import { linkTo } from './address.ts';
import { describeCopied, isLocal } from './public-site.ts';
import { sharedViewOf } from './shared-view.ts';

/**
 * Copies the current link, or opens the share dialog if the clipboard is unavailable or the captions
 * are still being updated, which the dialog waits for. Returns whether it was copied.
 */
export const copyLink = async (): Promise<boolean> => {
  const { ownWords, run } = session.store.getState();
  if (run === null) return false;
  const link = await linkTo(sharedViewOf(session));
  if (link.kind === 'link' && !ownWords?.isOutdated && (await copyText(link.url))) {
    session.linkCopied();
    if (isLocal(link.url)) session.announce(describeCopied(link.url));
    return true;
  }
  session.openDialog('share');
  return false;
};
