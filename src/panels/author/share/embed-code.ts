import { forwardRemoteKeysToFrame } from './join-deck.ts';

const escapeAttribute = (text: string): string =>
  text.replaceAll('&', '&amp;').replaceAll('"', '&quot;').replaceAll('<', '&lt;');

/** Returns the `<iframe>` HTML that embeds a link in a web page, or in a reveal.js deck. */
export const embedCode = (url: string, title: string, isForDeck = false): string => {
  const address = new URL(url);
  // Sets the query as a string, because URLSearchParams would write `?embed=`.
  address.search = '?embed';
  const script = isForDeck
    ? ` onload="${escapeAttribute(`(${forwardRemoteKeysToFrame})(this)`)}"`
    : '';
  return `<iframe src="${escapeAttribute(address.href)}" title="${escapeAttribute(title)}" width="960" height="600" style="border:0;max-width:100%"${script}></iframe>`;
};
