/**
 * The styles that a caption can have, from the largest type to the smallest. The caption band's style sheet defines
 * them.
 */
const FITS = ['usual', 'smaller', 'tight', 'smallest', 'scrolling'] as const;

/** A ref callback that keeps a caption in the largest type that fits its band, so that the stage below never moves. */
export const fitCaption = (caption: HTMLElement | null): (() => void) | undefined => {
  const band = caption?.closest('section');
  if (!caption || !band) return undefined;
  const fit = (): void => {
    // At high zoom the band has no minimum height, so the caption's room is unlimited and the page scrolls instead.
    const room = Number.parseFloat(getComputedStyle(band).minHeight) || Number.POSITIVE_INFINITY;
    for (const each of FITS) {
      caption.dataset['fit'] = each;
      if (caption.offsetHeight < room - 1 && band.offsetHeight <= room + 1) break;
    }
    if (caption.scrollHeight > room) caption.tabIndex = 0;
    else caption.removeAttribute('tabindex');
  };
  const texts = new MutationObserver(fit);
  texts.observe(band, { characterData: true, childList: true, subtree: true });
  // Refit in the next frame, because browsers report an error if an element is resized inside its own `ResizeObserver`.
  const sizes = new ResizeObserver(() => requestAnimationFrame(fit));
  sizes.observe(caption);
  return () => {
    texts.disconnect();
    sizes.disconnect();
  };
};
