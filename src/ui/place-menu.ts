const GAP_PIXELS = 6;
const MARGIN_PIXELS = 8;

/** Centres a menu on its button, inside the window. It changes sides if it does not fit and the other has more room. */
export const placeMenu = (menu: HTMLElement, anchor: HTMLElement, side: 'top' | 'bottom'): void => {
  const { bottom, left, top, width } = anchor.getBoundingClientRect();
  const { offsetWidth, scrollHeight, style } = menu;
  const { clientHeight, clientWidth } = document.documentElement;
  const sparePixels = GAP_PIXELS + MARGIN_PIXELS;
  const room = { top: top - sparePixels, bottom: clientHeight - bottom - sparePixels };
  const other = side === 'top' ? 'bottom' : 'top';
  const chosen = room[side] < scrollHeight && room[other] > room[side] ? other : side;
  const maxX = clientWidth - offsetWidth - MARGIN_PIXELS;
  const x = Math.max(MARGIN_PIXELS, Math.min(left + (width - offsetWidth) / 2, maxX));
  const y =
    chosen === 'top'
      ? `${Math.round(top) - GAP_PIXELS}px - 100%`
      : `${Math.round(bottom) + GAP_PIXELS}px`;
  style.translate = `${Math.round(x)}px calc(${y})`;
  style.maxHeight = `${room[chosen]}px`;
};
