import type { CatalogueProtocol } from '../../../protocols/catalogue-entry.ts';
import type { LinkProblem } from '../../../scenario/links/link-problem.ts';
import { INTRODUCTION_STORY_ID, storyAddress } from '../../../session/routing/page-links.ts';
import { protocolCatalogue } from '../../common/catalogue.ts';
import { ErrorMessage } from '../../common/ErrorMessage.tsx';
import { PasteLinkField } from '../../common/PasteLinkField.tsx';
import { ProtocolStoryLinks } from '../../learn/protocol/ProtocolStoryLinks.tsx';
import { TopBar } from '../top-bar/TopBar.tsx';
import styles from './ProblemPage.module.css';

/** Focus enables keyboard scrolling and makes screen readers announce the page. */
const takeFocus = (page: HTMLElement | null): void => page?.focus();

/** Returns the link to a protocol's introduction, or to its playground if it has none. */
const introductionAddress = ({ id, scenarios }: CatalogueProtocol): string =>
  storyAddress(
    id,
    (scenarios.find((each) => each.id === INTRODUCTION_STORY_ID) ?? scenarios[0])?.id ?? '',
  );

/**
 * The page for a link that cannot be opened. It explains why, and links to every protocol and to the stories of the
 * first protocol.
 */
const ProblemPage = ({ problem }: { readonly problem: LinkProblem }) => (
  <div className={styles['frame']}>
    <TopBar />
    <main className={styles['page']} tabIndex={-1} ref={takeFocus}>
      <div className={styles['inside']}>
        <h1 className={styles['title']}>This link cannot be opened</h1>
        <ErrorMessage
          className={styles['sentence']}
          text={problem.sentence}
          detail={problem.detail}
        />
        <PasteLinkField />
        <p className={styles['offer']}>Open something from the library instead:</p>
        <ul className={styles['protocols']} aria-label="Protocols">
          {protocolCatalogue.map((protocol) => (
            <li key={protocol.id}>
              <a href={introductionAddress(protocol)}>{protocol.title}</a>
            </li>
          ))}
        </ul>
        {protocolCatalogue.slice(0, 1).map((protocol) => (
          <ProtocolStoryLinks key={protocol.id} protocol={protocol} />
        ))}
      </div>
    </main>
  </div>
);

export default ProblemPage;
