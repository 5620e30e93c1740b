import { type ComponentProps, type ReactNode, useState } from 'react';
import { isLocal, shareUrl, usePublicSite } from '../../../session/routing/public-site.ts';
import { lazyComponent } from '../../../ui/lazy-component.tsx';
import { Popover } from '../../../ui/Popover.tsx';
import { CopyField } from './CopyField.tsx';
import { embedCode } from './embed-code.ts';
import type { EmbedLinks } from './embed-links.ts';
import { PublicSite } from './PublicSite.tsx';
import styles from './SharePopover.module.css';
import { StartChoice } from './StartChoice.tsx';

interface SharedLink {
  readonly hash: string;
  readonly embeds?: EmbedLinks | undefined;
  readonly label: string;
  /** Ends the sentence "The link opens". */
  readonly opens: string;
  /** Names an embedded frame. */
  readonly title: string;
  /** Whether a newer link is on its way. */
  readonly isStale?: boolean;
  readonly onCopied?: () => void;
}

const QrCode = lazyComponent(async () => (await import('./QrCode.tsx')).default);

const REMOTE_EFFECTS = {
  link: 'plays its stops',
  play: 'plays your run from its first action',
  paused: 'plays on from this moment',
} as const;

/** Options for embedding in a slide or web page, or sharing with a class's phones. */
const EmbedOptions = ({
  embeds,
  hash,
  isStale = false,
  title,
  url,
}: SharedLink & { readonly url: string }) => {
  const [isOpen, setIsOpen] = useState(false);
  const [start, setStart] = useState<keyof EmbedLinks>('play');
  const embeddedUrl = shareUrl(embeds?.[start] ?? hash, usePublicSite().site);
  return (
    <details
      className={styles['elsewhere']}
      onToggle={(event) => setIsOpen(event.currentTarget.open)}
    >
      <summary>Embed code and QR code</summary>
      {isOpen && (
        <>
          {isLocal(url) && (
            <p className={styles['modified']}>
              The embed works only on this computer, and a phone cannot open the QR code. Both need
              a public site.
            </p>
          )}
          {embeds && (
            <StartChoice
              label="What to embed"
              choices={['play', 'paused']}
              start={start}
              onChange={setStart}
            />
          )}
          <CopyField label="Embed code" text={embedCode(embeddedUrl, title)} isStale={isStale}>
            {`Paste this into a web page or a slide. In reveal.js your remote ${REMOTE_EFFECTS[embeds ? start : 'link']} and then turns the slide.`}
          </CopyField>
          <QrCode url={url} />
        </>
      )}
    </details>
  );
};

interface ShareDialogProps
  extends Pick<ComponentProps<typeof Popover>, 'anchor' | 'onClose' | 'title'> {
  /** The controls that choose what is shared. */
  readonly choices: ReactNode;
  /** Undefined while it is being made, and null if that failed. */
  readonly link: SharedLink | null | undefined;
  readonly addTo: ReactNode;
  readonly files: ReactNode;
  /** Puts the files first, because the link would not open elsewhere. */
  readonly needsFile: boolean;
  readonly children?: ReactNode;
}

/** Every page's Share: a link with its embed code and QR code, Add to, and files. */
export const ShareDialog = (props: ShareDialogProps) => {
  const { addTo, children, choices, files, link, needsFile, ...popover } = props;
  const url = shareUrl(link?.hash ?? '', usePublicSite().site);
  return (
    <Popover {...popover} align="end">
      {choices}
      {needsFile && files}
      {link === undefined && <div className={styles['place']} />}
      {link && (
        <>
          <CopyField {...link} text={url} isFirst={!needsFile}>
            {`The link opens ${link.opens}.`}
          </CopyField>
          <PublicSite />
          <EmbedOptions {...link} url={url} />
        </>
      )}
      {addTo}
      {!needsFile && files}
      {children}
    </Popover>
  );
};
