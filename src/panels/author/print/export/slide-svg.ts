import type { SvgDrawing } from '../../../inspect/diagram/export/diagram-svg.ts';

const SLIDE = { width: 1_280, height: 720, margin: 32 } as const;

/** CSS that makes every animation finish at once, because the image is captured immediately. */
const STILL = '* { animation-duration: 0s !important; animation-delay: 0s !important }';

/** Copies an element, with an image in place of each canvas. */
const copyDrawn = (source: HTMLElement): HTMLElement => {
  const copy = document.importNode(source, true);
  const blanks = copy.querySelectorAll('canvas');
  for (const [index, canvas] of source.querySelectorAll('canvas').entries()) {
    const image = new Image();
    for (const { name, value } of canvas.attributes) image.setAttribute(name, value);
    image.src = canvas.toDataURL();
    blanks[index]?.replaceWith(image);
  }
  return copy;
};

/**
 * Wraps a slide of the preview in a 16:9 SVG document. A slide with too much text gets a larger document of the same
 * shape.
 */
export const drawSlide = (slide: HTMLElement, pageStyles: string): SvgDrawing => {
  const height = Math.max(SLIDE.height, slide.offsetHeight + 2 * SLIDE.margin);
  const width = Math.round((height * SLIDE.width) / SLIDE.height);
  const copy = copyDrawn(slide);
  copy.style.margin = '0';
  const style = document.createElement('style');
  style.textContent = `${pageStyles}\n${STILL}`;
  const body = document.createElement('body');
  body.style.cssText = `height: ${height}px; padding-top: ${SLIDE.margin}px; background: var(--panel)`;
  body.append(style);
  // A shallow copy of the parent is included, because its styles set the slide's size and font.
  body
    .appendChild(slide.parentElement?.cloneNode() ?? document.createElement('div'))
    .appendChild(copy);
  const { fontSize } = getComputedStyle(document.documentElement);
  const html = new XMLSerializer().serializeToString(body);
  const svg = `<svg xmlns="http://www.w3.org/2000/svg" data-theme="light" style="font-size: ${fontSize}" width="${width}" height="${height}"><foreignObject width="100%" height="100%">${html}</foreignObject></svg>`;
  return { svg, width, height };
};
