import type { CatalogueProtocol } from '../../../protocols/catalogue-entry.ts';
import type { LinkProblem } from '../../../scenario/links/link-problem.ts';
import { INTRODUCTION_STORY_ID, storyAddress } from '../../../session/routing/page-links.ts';
import { catalogue } from '../../common/catalogue.ts';
import { ErrorMessage } from '../../common/ErrorMessage.tsx';
import { PasteLink } from '../../common/PasteLink.tsx';
import { ProtocolEntry } from '../../learn/protocol/ProtocolEntry.tsx';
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

/** Explains why a link cannot be opened, and offers every protocol and the stories of the first. */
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
        <PasteLink />
        <p className={styles['offer']}>Open something from the library instead:</p>
        <ul className={styles['protocols']} aria-label="Protocols">
          {catalogue.map((protocol) => (
            <li key={protocol.id}>
              <a href={introductionAddress(protocol)}>{protocol.title}</a>
            </li>
          ))}
        </ul>
        {catalogue.slice(0, 1).map((protocol) => (
          <ProtocolEntry key={protocol.id} protocol={protocol} />
        ))}
      </div>
    </main>
  </div>
);

export default ProblemPage;
