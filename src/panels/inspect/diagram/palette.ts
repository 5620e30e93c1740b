import { epochColour, nodeColour } from '../../../ui/epoch.ts';
import type { PlotColours } from './shapes.ts';

/** The theme's colours with custom properties resolved, for a canvas. */
export interface CanvasPalette extends PlotColours {
  readonly line: string;
  /** The font of the axis. */
  readonly axisFont: string;
  /** An epoch's colour as red, green and blue from 0 to 255. */
  readonly epochBytes: (epoch: number | null) => Bytes;
}

/** Reads the colours of the current theme from an element's custom properties. */
export const readCanvasPalette = (element: Element): CanvasPalette => {
  const style = getComputedStyle(element);
  const property = (name: string): string => style.getPropertyValue(name).trim();
  const tokens = new Map<string, string>();
  const resolved = (colour: string): string => {
    const known = tokens.get(colour) ?? colour.replace(/var\((.*?)\)/, (_, name) => property(name));
    tokens.set(colour, known);
    return known;
  };
  const epoch = (number: number | null): string => resolved(epochColour(number));
  const bytes = new Map<number | null, Bytes>();
  const bytesOf = colourSampler();
  const rootSize = Number.parseFloat(getComputedStyle(document.documentElement).fontSize);
  return {
    panel: property('--panel'),
    line: property('--line'),
    track: property('--track'),
    soft: property('--soft'),
    ink: property('--ink'),
    bad: property('--bad'),
    axisFont: `${0.75 * rootSize}px ${property('--mono')}`,
    epoch,
    node: (look) => resolved(nodeColour(look)),
    epochBytes: (number) => {
      const known = bytes.get(number) ?? bytesOf(epoch(number));
      bytes.set(number, known);
      return known;
    },
  };
};

type Bytes = readonly [red: number, green: number, blue: number];

/** Returns a function that uses the browser to convert any CSS colour to bytes. */
export const colourSampler = (): ((colour: string) => Bytes) => {
  const canvas = document.createElement('canvas');
  canvas.width = 1;
  canvas.height = 1;
  const sample = canvas.getContext('2d', { willReadFrequently: true });
  if (sample === null) return () => [128, 128, 128];
  return (colour) => {
    sample.fillStyle = colour;
    sample.fillRect(0, 0, 1, 1);
    const [red = 0, green = 0, blue = 0] = sample.getImageData(0, 0, 1, 1).data;
    return [red, green, blue];
  };
};
