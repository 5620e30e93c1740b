import type { CatalogueScenario } from '../../../protocols/catalogue-entry.ts';
import { onPlainClick } from '../../../ui/plain-click.ts';
import styles from './ScenarioCard.module.css';
import { StoryThumbnail } from './StoryThumbnail.tsx';
import type { SearchPassage } from './search-documents.ts';
import { TextWithSearchMatches } from './TextWithSearchMatches.tsx';

const ExpectedOutcome = ({ rulesOff, breaks }: CatalogueScenario) => (
  <>
    {rulesOff.length > 0 && (
      <span className={styles['without']}>
        <span aria-hidden="true">− </span>
        Rule disabled: {rulesOff.join('; ')}
      </span>
    )}
    {breaks.length > 0 && (
      <span className={styles['breaks']}>
        <span aria-hidden="true">✗ </span>
        Violates: {breaks.join(', ')}
      </span>
    )}
  </>
);

interface ScenarioCardProps {
  readonly href: string;
  readonly title: string;
  readonly summary: string;
  /** In a search result, the matching passage. Its text and link replace `summary` and `href`. */
  readonly quote?: SearchPassage;
  readonly category?: string | undefined;
  /** The story that the card opens. It is absent for other pages, such as a comparison or a sweep. */
  readonly scenario?: CatalogueScenario;
  readonly isCurrent?: boolean;
  /** True for the first search result, which Enter in the search field opens. */
  readonly isBestMatch?: boolean;
  /** The normalised words to highlight. */
  readonly words?: readonly string[];
  /** Called before the link opens in this tab. */
  readonly onFollow?: (() => void) | undefined;
}

/** A link to a story, comparison or sweep. */
export const ScenarioCard = ({
  href,
  title,
  summary,
  quote = { text: summary, href },
  category,
  scenario,
  isCurrent,
  isBestMatch,
  words = [],
  onFollow,
}: ScenarioCardProps) => (
  <a
    className={styles['card']}
    href={quote.href}
    aria-current={isCurrent ? 'true' : undefined}
    data-scenario=""
    data-best={isBestMatch}
    onClick={onPlainClick(onFollow)}
  >
    {scenario?.thumbnail && <StoryThumbnail {...scenario.thumbnail} />}
    <span className={styles['text']}>
      {category && <span className={styles['category']}>{category}</span>}
      <span className={styles['title']}>
        <span>
          <TextWithSearchMatches text={title} words={words} />
        </span>
        {isCurrent && <span className={styles['current']}>Open now</span>}
        {isBestMatch && (
          <span className={styles['key']} aria-hidden="true">
            Enter
          </span>
        )}
      </span>
      <span
        className={styles['summary']}
        data-code={quote.isCode}
        translate={quote.isCode ? 'no' : undefined}
      >
        <TextWithSearchMatches text={quote.text} words={words} />
      </span>
      {scenario && <ExpectedOutcome {...scenario} />}
    </span>
  </a>
);
