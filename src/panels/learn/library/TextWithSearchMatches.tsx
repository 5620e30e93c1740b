import { stem } from './query-words.ts';
import styles from './TextWithSearchMatches.module.css';

interface TextWithSearchMatchesProps {
  readonly text: string;
  /** The stems to mark. */
  readonly words: readonly string[];
}

/** Text with search matches marked. */
export const TextWithSearchMatches = ({ text, words }: TextWithSearchMatchesProps) => {
  if (words.length === 0) return text;
  return [...text.matchAll(/[\p{L}\p{N}]+|[^\p{L}\p{N}]+/gu)].map(({ 0: part, index }) =>
    words.includes(stem(part)) ? (
      <mark key={index} className={styles['match']}>
        {part}
      </mark>
    ) : (
      part
    ),
  );
};
