import { type CSSProperties, Fragment, type ReactNode } from 'react';
import { tokensOf } from '../../../kit/algorithm/format.ts';
import type { PseudocodeLine } from '../../../kit/algorithm/listing.ts';
import styles from './PseudocodeLineText.module.css';

interface PseudocodeLineTextProps {
  readonly line: PseudocodeLine;
  /**
   * Renders the editable formula (blank) with the given ID. If this is undefined or returns nothing, the original
   * formula is shown.
   */
  readonly renderBlank?: (id: string) => ReactNode;
}

const renderWords = (text: string): ReactNode =>
  tokensOf(text).map(({ isKeyword, text: part }, index) =>
    // biome-ignore lint/suspicious/noArrayIndexKey: a line's tokens never change
    isKeyword ? <b key={index}>{part}</b> : part,
  );

/** A line of pseudocode with bold keywords. A line that wraps gets a hanging indent. */
export const PseudocodeLineText = ({
  line: { slots = [], text },
  renderBlank,
}: PseudocodeLineTextProps) => (
  <span className={styles['code']} translate="no">
    {slots.map(({ blank, end, start }, index) => (
      <Fragment key={blank}>
        {renderWords(text.slice(slots[index - 1]?.end, start))}
        {renderBlank?.(blank) ?? renderWords(text.slice(start, end))}
      </Fragment>
    ))}
    {renderWords(text.slice(slots.at(-1)?.end))}
  </span>
);

/** A line's comment, set below it. */
export const PseudocodeComment = ({ line: { comment } }: Pick<PseudocodeLineTextProps, 'line'>) =>
  comment !== null && <span className={styles['comment']}>{` ${comment}`}</span>;

/** Returns the style that indents a line by some levels. */
export const indentStyle = (depth: number): CSSProperties => ({
  paddingLeft: `calc(${depth} * var(--listing-indent))`,
});
