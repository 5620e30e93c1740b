import { useState } from 'react';
import { shareUrl, usePublicSite } from '../../../session/routing/public-site.ts';
import { CopyField } from './CopyField.tsx';
import { embedCode } from './embed-code.ts';
import type { EmbedLinks } from './embed-links.ts';
import { StartChoice } from './StartChoice.tsx';

/** The link that Share offers. */
export interface SharedLink {
  readonly hash: string;
  readonly embeds?: EmbedLinks | undefined;
  /** Embedded in place of `hash`, where there is no choice. */
  readonly embeddedHash?: string;
  readonly label: string;
  /** Ends the sentence "The link opens". */
  readonly opens: string;
  /** Names an embedded frame. */
  readonly title: string;
  /** Whether a newer link is on its way. */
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
        <StartChoice
          label="What to embed"
          choices={['play', 'paused']}
          start={start}
          onChange={setStart}
        />
      )}
    </>
  );
};
