import { useState } from 'react';
import { shareUrl, usePublicSite } from '../../../session/routing/public-site.ts';
import { CopyField } from './CopyField.tsx';
import { embedCode } from './embed-code.ts';
import type { EmbedLinks } from './embed-links.ts';
import { LinkStartChooser } from './LinkStartChooser.tsx';

/** The link that the Share dialog offers. */
export interface SharedLink {
  readonly hash: string;
  readonly embeds?: EmbedLinks | undefined;
  /** The hash to embed instead of `hash`. It is used only if `embeds` offers no choice of links. */
  readonly embeddedHash?: string;
  readonly label: string;
  /** Completes the tooltip "The link opens …", as in "this run at its beginning". */
  readonly opens: string;
  /** The `title` attribute of the embedded frame. */
  readonly title: string;
  /** True while a newer link is being computed. */
  readonly isStale?: boolean;
  readonly onCopied?: () => void;
}

const REMOTE_EFFECTS = {
  link: 'plays its stops',
  play: 'plays your run from its first action',
  paused: 'plays on from this moment',
} as const;

/** The code that embeds a link in a web page, or in a reveal.js deck. */
export const EmbedField = (link: SharedLink & { readonly isForDeck?: boolean }) => {
  const { embeds, hash, embeddedHash = hash, isForDeck = false, isStale = false, title } = link;
  const [start, setStart] = useState<keyof EmbedLinks>('play');
  const url = shareUrl(embeds?.[start] ?? embeddedHash, usePublicSite().site);
  return (
    <>
      <CopyField
        label={isForDeck ? 'Code for reveal.js' : 'Embed code'}
        text={embedCode(url, title, isForDeck)}
        isFirst={isForDeck}
        isStale={isStale}
      >
        {isForDeck
          ? `Paste this into a reveal.js slide. Your remote ${REMOTE_EFFECTS[embeds ? start : 'link']} and then turns the slide.`
          : 'Paste this into a web page’s HTML. In Moodle, use the editor’s source view. The code for reveal.js is under Slides.'}
      </CopyField>
      {embeds && (
        <LinkStartChooser
          label="What to embed"
          choices={['play', 'paused']}
          start={start}
          onChange={setStart}
        />
      )}
    </>
  );
};
