import { strToU8, zipSync } from 'fflate';
import { pngOf } from '../../../inspect/diagram/export/png.ts';
import { loadPageStyles } from '../../../inspect/picture/page-styles.ts';
import { drawSlide } from './slide-svg.ts';

const captionOf = (slide: HTMLElement): string =>
  [...slide.querySelectorAll<HTMLElement>('[data-caption]')]
    .flatMap(({ dataset }) => dataset['caption'] || [])
    .join('\n') ||
  (slide.ariaLabel ?? '');

/** Packs the preview's slides as numbered PNG files, and their captions as text for notes or alternative text. */
export const zipSlides = async (
  slides: readonly HTMLElement[],
  signal: AbortSignal,
): Promise<Blob> => {
  const pageStyles = await loadPageStyles();
  const digits = Math.max(2, `${slides.length}`.length);
  const files: Record<string, Uint8Array> = {};
  const captions: string[] = [];
  for (const [index, slide] of slides.entries()) {
    signal.throwIfAborted();
    const name = `slide-${`${index + 1}`.padStart(digits, '0')}.png`;
    captions.push(`${name}\n${captionOf(slide)}\n`);
    const png = await pngOf(drawSlide(slide, pageStyles));
    files[name] = new Uint8Array(await png.arrayBuffer());
  }
  // PNG files are already compressed.
  const zip = zipSync({ ...files, 'captions.txt': strToU8(captions.join('\n')) }, { level: 0 });
  return new Blob([new Uint8Array(zip)], { type: 'application/zip' });
};
