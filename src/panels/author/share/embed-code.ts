const escapeAttribute = (text: string): string =>
  text.replaceAll('&', '&amp;').replaceAll('"', '&quot;').replaceAll('<', '&lt;');

/**
 * On a reveal.js slide, passes a remote's keys to the frame, which turns the slide after its last stop. It waits
 * for the frame to accept them, so that one that fails to load cannot hold up the lecture.
 *
 * reveal.js starts the frames of the opening slide before they have loaded, so this repeats the signal.
 * Its alternative, `data-src`, shows nothing outside a deck and restarts the run on every visit.
 *
 * The speaker view is a second window with its own copy of the deck. Its heartbeat tells the audience's copy where
 * to listen for keys. Only the audience's frame steps, so that the slide turns once, and the preview follows its address.
 */
const JOIN_DECK = `
  const slide = this.closest('.reveal section');
  if (!slide) return;
  const send = (text) => this.contentWindow.postMessage(text, '*');
  const isShown = () => slide.matches('.present') && !this.closest('section.past, section.future');
  const audience = /[?&]receiver/.test(location.search) && window.parent.opener;
  let speaker, address, isAccepted;
  const isIgnored = ({ view }) => view === window && this.closest('.reveal.embedded:not(.focused)') && window.Reveal?.getConfig?.().keyboardCondition !== null;
  const pass = (event) => {
    const step = { PageDown: 'next', ArrowRight: 'next', PageUp: 'back', ArrowLeft: 'back' }[event.key];
    if (!step || !isAccepted || !isShown() || isIgnored(event) || this.closest('.overview, .paused, .fragment:not(.visible)')) return;
    if (event.altKey || event.ctrlKey || event.metaKey || event.shiftKey || event.target.matches(':read-write')) return;
    event.preventDefault();
    event.stopImmediatePropagation();
    (audience || this.contentWindow).postMessage('remote:' + step, '*');
  };
  window.addEventListener('keydown', pass, true);
  window.addEventListener('pagehide', () => speaker?.removeEventListener('keydown', pass, true));
  window.addEventListener('message', ({ source, origin, data }) => {
    if (source === this.contentWindow) {
      if (data === 'remote:accept') isAccepted = true;
      if (data?.remoteHash) speaker?.[0]?.postMessage({ ...data, src: this.src }, '*');
    } else if (source === audience && data?.src === this.src && isShown() && data.remoteHash !== address) {
      address = data.remoteHash;
      this.contentWindow.location.replace(Object.assign(new window.URL(this.src), { hash: address }));
    } else if (source?.opener === window && origin === window.origin && /reveal-notes/.test(data)) {
      speaker = source;
      speaker.addEventListener('keydown', pass, true);
      if (isShown()) send('remote:where');
    } else if (speaker && source?.parent === speaker && isShown()) send(data);
  });
  send('remote:offer');
  if (audience) this.inert = true;
  else if (isShown()) send('slide:start');
`.replace(/\n */g, '');

/** Returns the HTML that embeds a link's moment in a page, or in a reveal.js deck. */
export const embedCode = (url: string, title: string, isForDeck = false): string => {
  const address = new URL(url);
  // URLSearchParams would add an equals sign.
  address.search = '?embed';
  const script = isForDeck ? ` onload="${escapeAttribute(JOIN_DECK)}"` : '';
  return `<iframe src="${escapeAttribute(address.href)}" title="${escapeAttribute(title)}" width="960" height="600" style="border:0;max-width:100%"${script}></iframe>`;
};
