import { type KeyboardEvent, useLayoutEffect, useMemo, useRef, useState } from 'react';
import { Sections } from '../../../../figures/Sections.tsx';
import { useContextSession } from '../../../../session/store.ts';
import { IconButton } from '../../../../ui/IconButton.tsx';
import { ChevronIcon } from '../../../../ui/icons.tsx';
import { UNTRANSLATED } from '../../../../ui/translation/untranslated.ts';
import { useContentSize } from '../../../common/use-content-size.ts';
import { describeRunDiagram } from '../describe.ts';
import { layoutOneRow } from '../layout.ts';
import type { RunDiagram } from '../model.ts';
import { goToColumn } from './columns.ts';
import styles from './LiveDiagram.module.css';

const SCROLL_BAR_PIXELS = 16;

/**
 * Moves the focus between the columns with the arrow keys, Home and End. Together the columns are a single tab stop.
 */
const moveFocus = (event: KeyboardEvent<HTMLElement>): void => {
  const buttons = [...event.currentTarget.querySelectorAll('button')];
  const index = buttons.findIndex((each) => each.matches(':focus'));
  const next = { ArrowLeft: index - 1, ArrowRight: index + 1, Home: 0, End: buttons.length - 1 }[
    event.key
  ];
  if (next === undefined || event.altKey || event.metaKey) return;
  event.preventDefault();
  buttons[next]?.focus();
};

interface ScrollingRunDiagramProps {
  readonly diagram: RunDiagram;
  /** The index of the column at the moment shown. */
  readonly current: number;
}

/** A diagram as one row, which keeps its current column in view. A click on a column goes to that round. */
export const ScrollingRunDiagram = ({ current, diagram }: ScrollingRunDiagramProps) => {
  const session = useContextSession();
  const scroller = useRef<HTMLDivElement>(null);
  const [size, observe] = useContentSize();
  const { height = 0, width = 0 } = size ?? {};
  const [isScrolled, setScrolled] = useState(false);
  // Each heartbeat makes a new diagram that differs only in its footer. Comparing the content saves laying it out
  // again.
  const content = useMemo(() => JSON.stringify([diagram.columns, diagram.lifelines]), [diagram]);
  // biome-ignore lint/correctness/useExhaustiveDependencies: the content stands for the diagram
  const { layout, lifelines, margin, pitch, strip, top, words } = useMemo(
    () => ({
      ...layoutOneRow(diagram, height - SCROLL_BAR_PIXELS),
      words: describeRunDiagram(diagram),
    }),
    [content, height],
  );
  /** Returns the least scroll position that brings `x` into view and does not cut a column in half. */
  const edgeShowing = (x: number): number =>
    strip.find(({ left }) => left >= x + margin - width)?.left ?? x;
  const { left = 0, right = 0 } = strip[current] ?? {};
  const least = edgeShowing(right);
  useLayoutEffect(() => {
    const { current: view } = scroller;
    if (view && width > 0) view.scrollLeft = Math.min(left, Math.max(view.scrollLeft, least));
  }, [least, left, width]);
  return (
    <div ref={observe} className={styles['row']}>
      <div
        ref={scroller}
        className={styles['scroller']}
        style={{ scrollPaddingLeft: margin }}
        onScroll={({ currentTarget }) => setScrolled(currentTarget.scrollLeft > 0)}
      >
        <div
          className={styles['sheet']}
          {...UNTRANSLATED}
          style={{ width: edgeShowing(layout.width - margin) + width, height: layout.height }}
          role="toolbar"
          aria-label="Rounds of messages"
          onKeyDown={moveFocus}
        >
          <svg aria-hidden="true" width={layout.width} height={layout.height}>
            <Sections layout={layout} />
          </svg>
          {strip.map((placed, index) => (
            <button
              key={placed.left}
              type="button"
              style={{
                left: margin + placed.left,
                width: placed.right - placed.left,
                paddingTop: top,
              }}
              tabIndex={index === Math.max(0, current) ? 0 : -1}
              aria-label={words[index]}
              aria-current={index === current}
              data-later={index > current}
              onClick={() => goToColumn(session, diagram, index)}
            />
          ))}
          <div
            className={styles['names']}
            aria-hidden="true"
            data-scrolled={isScrolled}
            style={{ width: margin, paddingTop: top, lineHeight: `${pitch}px` }}
          >
            {lifelines.map(({ label }) => (
              <div key={label}>{label}</div>
            ))}
          </div>
        </div>
      </div>
      {isScrolled && (
        <span className={styles['earlier']}>
          <IconButton
            label="Scroll to earlier rounds"
            variant="bare"
            onClick={() => scroller.current?.scrollBy(margin - width, 0)}
          >
            <ChevronIcon />
          </IconButton>
        </span>
      )}
    </div>
  );
};
