import { escapeHtml } from '../../../course/export/escape-html.ts';
import { rivalsAddress } from '../../../course/sheets/address.ts';
import { findRivals } from '../../../course/sheets/rivals.ts';
import {
  type RevisionSheet,
  SHEET_LABELS,
  type SheetStatement,
} from '../../../course/sheets/sheet.ts';
import { link } from './plain-page.ts';

const renderStatement = ({ algorithm, spans }: SheetStatement): string => {
  const name = algorithm === undefined ? '' : `<i>${escapeHtml(algorithm)}:</i> `;
  const parts = spans.map(({ href, text }) => (href ? link(href, text) : escapeHtml(text)));
  return `<dd>${name}${parts.join('')}</dd>`;
};

/** Returns a protocol's sheet below a heading, with a link to its rivals. */
export const sheetSection = (protocol: string, { statements }: RevisionSheet): string => {
  const lines = SHEET_LABELS.flatMap((label) => {
    const line = statements.filter((each) => each.label === label);
    return line.length === 0 ? [] : `<dt>${label}</dt>${line.map(renderStatement).join('')}`;
  });
  const tables = findRivals([protocol]).map(
    ({ id, title }) => `<p>Rivals side by side: ${link(rivalsAddress(id), title)}</p>`,
  );
  return `<h2 id="summary">Summary</h2><dl>${lines.join('\n')}</dl>${tables.join('')}`;
};
