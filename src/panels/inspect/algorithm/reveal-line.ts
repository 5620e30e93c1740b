/**
 * Scrolls the pseudocode listing as little as possible to show an element, or its top if it is too tall. Returns
 * whether the element was out of view.
 */
export const scrollLineIntoView = (line: Element | null | undefined): boolean => {
  const box = line?.closest('[data-listing]');
  if (!line || !box) return false;
  const [inner, outer] = [line.getBoundingClientRect(), box.getBoundingClientRect()];
  const distance = Math.min(inner.top - outer.top, Math.max(0, inner.bottom - outer.bottom));
  // `scrollIntoView` would also scroll a page that embeds this one.
  box.scrollTop += distance;
  return Math.abs(distance) >= 1;
};

/** If a line is out of view, scrolls to it, and also shows as many of the preceding lines of its block as fit. */
export const scrollToLineInBlock = (line: Element | null | undefined): void => {
  if (!scrollLineIntoView(line)) return;
  scrollLineIntoView(line?.closest('[data-block]'));
  scrollLineIntoView(line);
};
