import { Button } from '../../../ui/Button.tsx';
import { TermList } from '../glossary/TermList.tsx';
import styles from './Cards.module.css';
import { RelatedQuestions } from './RelatedQuestions.tsx';
import { ScenarioCard } from './ScenarioCard.tsx';
import type { SearchResultsWithExcerpts } from './search-handlers.ts';

/**
 * The search results: the definitions of any terms in the query, related questions, and then the matching runs and
 * pages.
 */
export const SearchResultsPane = ({
  count,
  documents,
  entries,
  isApproximate,
  questions,
  words,
  onFollow,
  onShowAll,
}: SearchResultsWithExcerpts & {
  readonly onFollow: () => void;
  readonly onShowAll: () => void;
}) => {
  if (documents.length + questions.length === 0) {
    return (
      <p>
        No results. The library may not cover this topic. Try other words, or browse the glossary.
      </p>
    );
  }
  return (
    <div className={styles['entry']}>
      {isApproximate && <p>No exact match. Showing results for similar spellings.</p>}
      {entries.length > 0 && <TermList entries={entries} onFollow={onFollow} />}
      {questions.length > 0 && <RelatedQuestions questions={questions} onFollow={onFollow} />}
      <ul className={styles['scenarios']} aria-label="Search results">
        {documents.map((document, index) => (
          <li
            key={`${document.href} ${document.category} ${document.title}`}
            className={styles['scenario']}
          >
            <ScenarioCard
              {...document}
              isBestMatch={index === 0}
              words={words}
              onFollow={onFollow}
            />
          </li>
        ))}
      </ul>
      {count > documents.length && (
        <Button large onClick={onShowAll}>
          {`Show all ${count} results`}
        </Button>
      )}
    </div>
  );
};
