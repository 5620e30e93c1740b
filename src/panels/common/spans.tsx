import { Fragment, type ReactNode } from 'react';

/** A range of a text, and the element to put around it. */
export interface WrappedTextSpan {
  readonly start: number;
  readonly end: number;
  readonly wrap: (content: ReactNode) => ReactNode;
}

/** Renders a text with its spans nested. A span that straddles the end of an earlier one is left out. */
export const renderSpans = (
  text: string,
  spans: readonly WrappedTextSpan[],
  from = 0,
  to = text.length,
): ReactNode[] => {
  const sorted = spans.toSorted((a, b) => a.start - b.start || b.end - a.end);
  const parts: ReactNode[] = [];
  let position = from;
  for (const [index, { start, end, wrap }] of sorted.entries()) {
    if (start < position || end > to) continue;
    parts.push(
      text.slice(position, start),
      <Fragment key={`${start} ${text.slice(start, end)}`}>
        {wrap(renderSpans(text, sorted.slice(index + 1), start, end))}
      </Fragment>,
    );
    position = end;
  }
  return [...parts, text.slice(position, to)];
};
