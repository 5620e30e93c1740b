import { type SyntheticEvent, useEffect, useMemo } from 'react';
import { currentAppVersion } from '../../../session/release.ts';
import { focusHeading } from '../../../ui/focus-heading.ts';
import { TopBar } from '../../shell/top-bar/TopBar.tsx';
import styles from './Help.module.css';
import { withSectionLinks } from './markdown.ts';
import { type HelpAddress, helpHtml, resolveHelpAddress } from './pages.ts';

/**
 * Removes the paragraph of an image that failed to load. The offline copy and SCORM packages do not include Help's
 * pictures.
 */
const removeMissingPicture = ({ target }: SyntheticEvent): void => {
  if (target instanceof HTMLImageElement) target.closest('p')?.remove();
};

/** A page of the manual, scrolled to the heading with the given anchor. */
export const Help = (address: HelpAddress) => {
  const { page, anchor } = resolveHelpAddress(address);
  const html = useMemo(() => ({ __html: withSectionLinks(helpHtml(page), page) }), [page]);
  // biome-ignore lint/correctness/useExhaustiveDependencies: two pages can have the same anchor
  useEffect(() => {
    document.getElementById(`help-${anchor}`)?.scrollIntoView();
  }, [page, anchor]);
  return (
    <div className={styles['page']}>
      <TopBar />
      <main key={page} ref={focusHeading} tabIndex={-1} data-document>
        {/* biome-ignore lint/security/noDangerouslySetInnerHtml: rendered from the build's own Markdown */}
        <article onErrorCapture={removeMissingPicture} dangerouslySetInnerHTML={html} />
        <footer>
          {`Version ${currentAppVersion()}. `}
          <a href="notices.txt" target="_blank" rel="noopener">
            Licences
          </a>{' '}
          of Quorate and of the software that it includes
        </footer>
      </main>
    </div>
  );
};
