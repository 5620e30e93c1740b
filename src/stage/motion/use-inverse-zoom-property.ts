import { type RefObject, useLayoutEffect } from 'react';

/**
 * Returns whether layout really uses device pixels that differ from CSS pixels. An emulated screen reports a pixel
 * ratio without using it.
 */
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
 * effective zoom of 1, and counts the screen's density as zoom. This applies only to Chromium, where `zoom` inside an
 * SVG changes no size or position. In other browsers it may.
 */
export const useInverseZoomProperty = (scene: RefObject<SVGSVGElement | null>): void =>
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
