/** The greatest height of a picture. A taller one would not fit on one page with its title. */
const MAX_PIXELS = 860;

/**
 * Makes a picture's box taller whenever its content overflows, because paper cannot scroll. Returns a function that
 * stops watching the box.
 */
export const growToFit = (box: HTMLElement | null): (() => void) | undefined => {
  if (box === null) return undefined;
  const grow = (): void => {
    const hiddenPixels = Math.max(
      ...[...box.querySelectorAll('div')]
        .filter((each) => getComputedStyle(each).overflowY === 'auto')
        .map((each) => each.scrollHeight - each.clientHeight),
    );
    if (hiddenPixels > 1)
      box.style.height = `${Math.min(MAX_PIXELS, box.offsetHeight + hiddenPixels)}px`;
  };
  const observer = new MutationObserver(grow);
  observer.observe(box, { childList: true, subtree: true });
  return () => observer.disconnect();
};
