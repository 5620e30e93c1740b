import { Fragment, useLayoutEffect, useRef, useState } from 'react';
import type { VariableRow } from '../../../narration/variables.ts';
import { foldItems, isBareChip } from './fold-items.ts';
import { Item } from './Item.tsx';
import styles from './Variables.module.css';

const MAX_FOLDED_ITEMS = 8;

const lineCount = (element: HTMLElement): number =>
  Math.round(element.offsetHeight / Number.parseFloat(getComputedStyle(element).lineHeight));

/** The items of a list that fit, and a button for the others. Chips get one line, and longer items two. */
export const ItemList = ({ items, name, omitted = 0, removed = 0 }: VariableRow) => {
  const element = useRef<HTMLDivElement>(null);
  const [isOpen, setIsOpen] = useState(false);
  const [fitted, setFitted] = useState({ length: 0, count: 0 });
  const length = items.length + omitted;
  const count = fitted.length === length ? fitted.count : Math.min(items.length, MAX_FOLDED_ITEMS);
  // biome-ignore lint/correctness/useExhaustiveDependencies: the items' widths decide how many fit
  useLayoutEffect(() => {
    if (isOpen || count <= 1 || element.current === null) return;
    if (lineCount(element.current) > (items.every(isBareChip) ? 1 : 2))
      setFitted({ length, count: count - 1 });
  }, [count, isOpen, length, JSON.stringify(items.slice(-count))]);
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
      {foldItems(items, isOpen ? items.length : count).map(
        ({ epoch, item, position, separator }) => (
          <Fragment key={position}>
            {' '}
            <span className={styles['item']}>
              {epoch && <span className={styles['quiet']}>{epoch} </span>}
              <Item {...item} />
              {separator}
            </span>
          </Fragment>
        ),
      )}{' '}
      {removed > 0 && (
        <mark className={styles['item']}>
          <span className={styles['quiet']}>{removed} removed</span>
        </mark>
      )}
    </div>
  );
};
