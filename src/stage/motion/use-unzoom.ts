import { type RefObject, useLayoutEffect } from 'react';

/** Whether a device pixel differs from a CSS pixel in layout. An emulated screen only claims so. */
const isZoomed = (): boolean => {
  const probe = document.createElement('div');
  probe.style.border = '0.01px solid';
  document.body.append(probe);
  const { borderTopWidth } = getComputedStyle(probe);
  probe.remove();
  return borderTopWidth !== '1px';
};

/**
 * Lets the compositor move the elements of a scene, by setting `--unzoom` on it. Chromium composites SVG only at an
 * effective zoom of 1, and counts the screen's density as zoom. Inside an SVG, it changes no size or position for
 * `zoom`; other browsers may.
 */
export const useUnzoom = (scene: RefObject<SVGSVGElement | null>): void =>
  useLayoutEffect(() => {
    if (!globalThis.navigator?.userAgent.includes('Chrome/')) return;
    let [ratio, screen] = [1, matchMedia('(resolution: 1dppx)')];
    const update = (): void => {
      screen.onchange = null;
      if (ratio !== devicePixelRatio)
        scene.current?.style.setProperty('--unzoom', String(isZoomed() ? 1 / devicePixelRatio : 1));
      [ratio, screen] = [devicePixelRatio, matchMedia(`(resolution: ${devicePixelRatio}dppx)`)];
      screen.onchange = update;
    };
    update();
    return () => {
      screen.onchange = null;
    };
  }, [scene]);
