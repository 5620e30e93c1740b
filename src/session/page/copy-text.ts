import { escapeHtml } from '../../course/export/escape-html.ts';

/**
 * Returns a clipboard item with a URL as both plain text and an HTML anchor. A rich text editor pastes the anchor,
 * which matters because Moodle's filters would cut a bare URL at any activity's name in it.
 */
const linkItem = (url: string): ClipboardItem =>
  new ClipboardItem({
    'text/plain': new Blob([url], { type: 'text/plain' }),
    'text/html': new Blob([`<a href="${escapeHtml(url)}">${escapeHtml(url)}</a>`], {
      type: 'text/html',
    }),
  });

/** Copies text to the clipboard, and a link also as an anchor. Returns false if the clipboard is blocked or missing. */
export const copyText = async (text: string): Promise<boolean> => {
  try {
    if (/^https?:\S+$/.test(text)) await navigator.clipboard.write([linkItem(text)]);
    else await navigator.clipboard.writeText(text);
    return true;
  } catch {
    return false;
  }
};
