import type { SvgDrawing } from './diagram-svg.ts';

/** Image pixels per page pixel, high enough for slides and print. */
const SCALE = 2;

/** Encodes a file as a `data:` URL. */
export const dataUrlOf = (blob: Blob): Promise<string> =>
  new Promise((resolve, reject) => {
    const reader = new FileReader();
    reader.onload = () => resolve(String(reader.result));
    reader.onerror = () => reject(reader.error);
    reader.readAsDataURL(blob);
  });

/** Renders an SVG document to PNG in the browser. Rejects on failure. */
export const pngOf = async ({ svg, width, height }: SvgDrawing): Promise<Blob> => {
  const image = new Image(width, height);
  // Use a data URL. An SVG that contains HTML would taint the canvas, and so block the export, if it were loaded from a
  // blob URL.
  image.src = await dataUrlOf(new Blob([svg], { type: 'image/svg+xml' }));
  await image.decode();
  const canvas = document.createElement('canvas');
  canvas.width = width * SCALE;
  canvas.height = height * SCALE;
  const context = canvas.getContext('2d');
  if (context === null) throw new Error('This browser does not support a 2D canvas.');
  context.drawImage(image, 0, 0, canvas.width, canvas.height);
  return new Promise<Blob>((resolve, reject) => {
    canvas.toBlob(
      (blob) => (blob === null ? reject(new Error('The picture is too large.')) : resolve(blob)),
      'image/png',
    );
  });
};
