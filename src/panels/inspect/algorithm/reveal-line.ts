/** Scrolls the listing as little as possible to show an element, or its start. Returns whether it was out of view. */
export const scrollLineIntoView = (line: Element | null | undefined): boolean => {
  const box = line?.closest('[data-listing]');
  if (!line || !box) return false;
  const [inner, outer] = [line.getBoundingClientRect(), box.getBoundingClientRect()];
  const distance = Math.min(inner.top - outer.top, Math.max(0, inner.bottom - outer.bottom));
  // `scrollIntoView` would also scroll a page that embeds this one.
  box.scrollTop += distance;
  return Math.abs(distance) >= 1;
};

/** Shows a line that is out of view, with as many of the lines that led to it as fit. */
export const scrollToLineInBlock = (line: Element | null | undefined): void => {
  if (!scrollLineIntoView(line)) return;
  scrollLineIntoView(line?.closest('[data-block]'));
  scrollLineIntoView(line);
};
