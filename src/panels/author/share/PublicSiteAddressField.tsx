import { type FormEvent, useState } from 'react';
import {
  isLocalAddress,
  parsePublicSiteAddress,
  setPublicSite,
  usePublicSite,
} from '../../../session/routing/public-site.ts';
import { Button } from '../../../ui/Button.tsx';
import { focus } from '../../../ui/focus.ts';
import styles from './SharePopover.module.css';

const SiteForm = ({
  initial,
  onDone,
}: {
  readonly initial: string;
  readonly onDone: () => void;
}) => {
  const [text, setText] = useState(initial);
  const [isInvalid, setInvalid] = useState(false);
  const site = parsePublicSiteAddress(text);
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    if (site === null && text.trim() !== '') setInvalid(true);
    else {
      setPublicSite(site);
      onDone();
    }
  };
  return (
    <form className={styles['form']} onSubmit={submit}>
      <div className={styles['row']}>
        <input
          ref={focus}
          className={styles['link']}
          aria-label="Address of a public site"
          aria-invalid={isInvalid}
          inputMode="url"
          placeholder="https://example.org/quorate/"
          value={text}
          onChange={({ target }) => setText(target.value)}
        />
        <Button large type="submit">
          Save
        </Button>
      </div>
      {site !== null && (
        <p className={styles['note']}>
          Links will lead to{' '}
          <a href={site} target="_blank" rel="noopener" translate="no">
            {site}
          </a>
          . Try it before you save.
        </p>
      )}
      {isInvalid && site === null && (
        <p role="alert" className={styles['bad']}>
          Enter an address that other computers can open, such as https://example.org/quorate/.
        </p>
      )}
      <p className={styles['note']}>
        It must be a copy of Quorate, at least as new as this one.{' '}
        <a href="#/help/hosting" target="_blank" rel="noopener">
          Publish your own
        </a>
        , or leave this empty for local links.
      </p>
    </form>
  );
};

/**
 * Shown only when Quorate is served locally. It says which site shared links point to, and lets the user enter the
 * address of a public site for them.
 */
export const PublicSiteAddressField = ({
  onSaveFile,
}: {
  readonly onSaveFile?: (() => void) | undefined;
}) => {
  const { site } = usePublicSite();
  const [isEditing, setEditing] = useState(false);
  if (!isLocalAddress(location.href)) return null;
  const offersFile = site === null && onSaveFile;
  return (
    <>
      <p className={styles[site === null ? 'modified' : 'note']}>
        {site === null ? 'This link opens only on this computer.' : `Links lead to ${site}`}{' '}
        {offersFile && (
          <>
            <br />
            <Button variant="link" onClick={onSaveFile}>
              Save an HTML file to send
            </Button>
            <span className={styles['note']}>, or </span>
          </>
        )}
        <Button variant="link" aria-expanded={isEditing} onClick={() => setEditing(!isEditing)}>
          {site === null ? `${offersFile ? 'use' : 'Use'} a public site` : 'Change site'}
        </Button>
      </p>
      {isEditing && <SiteForm initial={site ?? ''} onDone={() => setEditing(false)} />}
    </>
  );
};
