/* WebKit applies the page's zoom twice to a CSS length in the transform of an SVG element (its bug 194903). */
import { useSyncExternalStore } from 'react';
import { createGlobalStore } from '../runtime/stores.ts';

const SVG = 'http://www.w3.org/2000/svg';

/** Null until it is measured, and again after a change of zoom, which resizes the window. */
const measured = createGlobalStore<number | null>(() => null);

/** Moves one square by an attribute and another by a style, and returns the ratio of their distances. */
const measureUnitsPerPixel = (): number => {
  const svg = document.createElementNS(SVG, 'svg');
  svg.style.cssText = 'position:fixed;visibility:hidden';
  svg.innerHTML = ['', 'transform="translate(1000)"', 'style="transform:translate(1000px)"']
    .map((placement) => `<path d="M0 0h1v1z" ${placement}/>`)
    .join('');
  document.body.append(svg);
  const [origin = 0, byAttribute = 0, byStyle = 0] = [...svg.children].map(
    (square) => square.getBoundingClientRect().x,
  );
  svg.remove();
  return Math.round((1_000 * (byStyle - origin)) / (byAttribute - origin)) / 1_000 || 1;
};

const unitsPerPixel = (): number => {
  const known = measured.getState();
  if (known !== null || typeof document === 'undefined') return known ?? 1;
  const units = measureUnitsPerPixel();
  measured.setState(units, true);
  window.addEventListener('resize', () => measured.setState(null, true), { once: true });
  return units;
};

const toPixels = (units: number): number => Math.round((units * 10) / unitsPerPixel()) / 10;

/** Returns a CSS translation for an element inside an SVG, to a tenth of a unit. */
export const translate = (x: number, y: number): string =>
  `translate(${toPixels(x)}px,${toPixels(y)}px)`;

/** Returns the SVG units that a CSS pixel stands for. When they change, earlier results of `translate` are stale. */
export const useUnitsPerPixel = (): number =>
  useSyncExternalStore(measured.subscribe, unitsPerPixel, () => 1);
