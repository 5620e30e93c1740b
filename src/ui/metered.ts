/** Returns whether the user may pay for downloads: with Save-Data, or on a touch device that has not installed the site. */
export const mayBeMetered = (): boolean =>
  Reflect.get(navigator, 'connection')?.saveData === true ||
  (matchMedia('(pointer: coarse)').matches && !matchMedia('(display-mode: standalone)').matches);
