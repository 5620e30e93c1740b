import { useState } from 'react';
import { copyText } from '../../session/page/copy-text.ts';
import { replaceAddress } from '../../session/routing/browser-history.ts';
import { isLocalAddress, shareUrl } from '../../session/routing/public-site.ts';
import { Button, type ButtonProps } from '../../ui/Button.tsx';
import { useAsyncAction } from './use-async.ts';

interface CopyLinkProps extends Pick<ButtonProps, 'variant' | 'large'> {
  /** Returns the hash to link to. */
  readonly hashNow: () => string;
  readonly words: string;
}

/**
 * A button that copies a link to the page. If the clipboard is unavailable, it tells the user to copy the link from the
 * address bar.
 */
export const CopyLink = ({ hashNow, words, ...rest }: CopyLinkProps) => {
  const [copied, setCopied] = useState<'yes' | 'refused' | null>(null);
  const { run } = useAsyncAction();
  const copy = (): void => {
    const hash = hashNow();
    // Updating the address also lets a reload restore the page.
    replaceAddress(hash);
    run(
      () => copyText(shareUrl(hash)),
      (isCopied) => setCopied(isCopied ? 'yes' : 'refused'),
    );
  };
  return (
    <Button {...rest} onClick={copy} onBlur={() => setCopied(null)}>
      {copied === 'yes' &&
        (isLocalAddress(shareUrl('')) ? 'Copied, for this computer only' : 'Copied ✓')}
      {copied === 'refused' && 'Copy it from the address bar'}
      {copied === null && words}
    </Button>
  );
};
