/** The formats in which a picture is saved. */
export type PictureFormat = 'svg' | 'png';

/**
 * Returns a picture's font families. A PNG file is drawn with the page's font. An SVG file names a common one
 * first, because LibreOffice reads only the first name, and replaces an unknown font with a wider one.
 */
export const pictureFontsOf = (format: PictureFormat): string =>
  `${format === 'png' ? "'Atkinson Hyperlegible Next Variable', " : ''}Arial, Helvetica, sans-serif`;
