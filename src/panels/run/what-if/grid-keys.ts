import type { KeyboardEvent } from 'react';

const controlsIn = (parent: Element | null | undefined): readonly HTMLElement[] => [
  ...(parent?.querySelectorAll<HTMLElement>('a, button') ?? []),
];

/** Moves the focus among a table's controls with the arrow keys. */
export const moveFocusInGrid = (event: KeyboardEvent<HTMLTableElement>): void => {
  const step = { ArrowRight: 1, ArrowDown: 1, ArrowLeft: -1, ArrowUp: -1 }[event.key];
  const all = controlsIn(event.currentTarget);
  const from = all.find((each) => each === event.target);
  if (step === undefined || from === undefined || event.altKey || event.metaKey) return;
  // Stop the event, or the page's shortcuts would also step through the run.
  event.preventDefault();
  event.stopPropagation();
  const column = from.closest('td')?.cellIndex ?? 0;
  const line = ['ArrowUp', 'ArrowDown'].includes(event.key)
    ? [...event.currentTarget.rows].flatMap(({ cells }) =>
        controlsIn(cells[Math.min(column, cells.length - 1)]),
      )
    : all;
  line[line.indexOf(from) + step]?.focus();
};
