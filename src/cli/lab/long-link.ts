import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { escapeHtml } from '../../course/export/escape-html.ts';
import { writeOutput } from '../output/write-output.ts';

/** A longer link would push the results off the screen. */
const MAX_PRINTED_CHARACTERS = 4_000;

/** Returns a link to print: the link itself, or if it is long, a temporary file that leads to it. */
export const printableLink = (url: string): string => {
  if (url.length <= MAX_PRINTED_CHARACTERS) return url;
  try {
    const path = join(mkdtempSync(join(tmpdir(), 'quorate-')), 'failing-run.html');
    const refresh = `<meta http-equiv="refresh" content="0; url=${escapeHtml(url)}">`;
    writeOutput(path, `<!doctype html><title>The failing run</title>${refresh}\n`);
    return pathToFileURL(path).href;
  } catch {
    return url;
  }
};
