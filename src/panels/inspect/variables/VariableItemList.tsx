import { Fragment, useLayoutEffect, useRef, useState } from 'react';
import type { VariableRow } from '../../../narration/variables.ts';
import { chooseItemsToShow, maxFoldedLinesOf } from './fold-items.ts';
import styles from './Variables.module.css';
import { VariableValueItem } from './VariableValueItem.tsx';

const MAX_FOLDED_ITEMS = 8;

const lineCount = (element: HTMLElement): number =>
  Math.round(element.offsetHeight / Number.parseFloat(getComputedStyle(element).lineHeight));

/** Shows as many items of a list variable as fit, with a button that expands the rest. */
export const VariableItemList = ({
  isWhole = false,
  items,
  name,
  omitted = 0,
  removed,
}: VariableRow) => {
  const element = useRef<HTMLDivElement>(null);
  const [isOpen, setIsOpen] = useState(isWhole);
  const [fitted, setFitted] = useState({ text: '', count: 0 });
  const length = items.length + omitted;
  const text = items
    .flatMap(({ pieces }) =>
      pieces.map((piece) => (typeof piece === 'string' ? piece : piece.label)),
    )
    .join();
  const maxLines = maxFoldedLinesOf(items, removed !== undefined);
  const count = fitted.text === text ? fitted.count : Math.min(items.length, MAX_FOLDED_ITEMS);
  useLayoutEffect(() => {
    if (isOpen || count <= 1 || element.current === null) return;
    if (lineCount(element.current) > maxLines) setFitted({ text, count: count - 1 });
  }, [count, isOpen, maxLines, text]);
  const more = isOpen ? 'fewer' : `${length - count} more`;
  return (
    <div ref={element}>
      {count < length && (
        <button
          type="button"
          className={styles['more']}
          aria-label={`${more} of ${name}`}
          aria-expanded={isOpen}
          onClick={() => setIsOpen(!isOpen)}
        >
          {more}
        </button>
      )}
      {isOpen && omitted > 0 && <span className={styles['quiet']}> {omitted} earlier, then</span>}
      {chooseItemsToShow(items, isOpen ? items.length : count).map(
        ({ epoch, item, position, separator }) => (
          <Fragment key={position}>
            {' '}
            <span className={styles['item']}>
              {epoch && <span className={styles['quiet']}>{epoch} </span>}
              <VariableValueItem {...item} />
              {separator}
            </span>
          </Fragment>
        ),
      )}{' '}
      {removed !== undefined && (
        <mark className={styles['item']}>
          <span className={styles['quiet']}>without {removed}</span>
        </mark>
      )}
    </div>
  );
};
