/** The part of reveal.js's global that says whether an embedded deck takes keys without the focus. */
interface DeckWindow {
  readonly Reveal?: { readonly getConfig?: () => { readonly keyboardCondition?: unknown } };
}

/**
 * On a reveal.js slide, passes a remote's keys to the frame, which turns the slide after its last stop. It waits
 * for the frame to accept them, so that one that fails to load cannot hold up the lecture.
 *
 * reveal.js starts the frames of the opening slide before they have loaded, so this repeats the signal.
 * Its alternative, `data-src`, shows nothing outside a deck and restarts the run on every visit.
 *
 * The speaker view is a second window with its own copy of the deck. Its heartbeat tells the audience's copy where
 * to listen for keys. Only the audience's frame steps, so that the slide turns once, and the preview follows its address.
 *
 * The function's text is pasted into the frame's `onload` attribute, so it can use nothing else from Quorate.
 */
export function joinDeck(frame: HTMLIFrameElement): void {
  const slide = frame.closest('.reveal section');
  if (!slide) return;
  const audience: Window | false | null =
    /[?&]receiver/.test(window.location.search) && window.parent.opener;
  let speaker: Window | undefined;
  let address: string | undefined;
  let isAccepted = false;
  const send = (data: unknown): void => frame.contentWindow?.postMessage(data, '*');
  const isShown = (): boolean =>
    slide.matches('.present') && !frame.closest('section.past, section.future');
  const isIgnored = (event: KeyboardEvent): boolean =>
    event.view === window &&
    frame.closest('.reveal.embedded:not(.focused)') !== null &&
    (window as DeckWindow).Reveal?.getConfig?.().keyboardCondition !== null;

  const pass = (event: KeyboardEvent): void => {
    const steps = { PageDown: 'next', ArrowRight: 'next', PageUp: 'back', ArrowLeft: 'back' };
    const step = steps[event.key as keyof typeof steps];
    if (!step || !isAccepted || !isShown() || isIgnored(event)) return;
    if (frame.closest('.overview, .paused, .fragment:not(.visible)')) return;
    if (event.altKey || event.ctrlKey || event.metaKey || event.shiftKey) return;
    if ((event.target as Element).matches(':read-write')) return;
    event.preventDefault();
    event.stopImmediatePropagation();
    (audience || frame.contentWindow)?.postMessage(`remote:${step}`, '*');
  };

  window.addEventListener('keydown', pass, true);
  window.addEventListener('pagehide', () => speaker?.removeEventListener('keydown', pass, true));
  window.addEventListener('message', (event) => {
    const { origin, data } = event;
    const source = event.source as Window | null;
    if (source === frame.contentWindow) {
      if (data === 'remote:accept') isAccepted = true;
      if (data?.remoteHash) speaker?.[0]?.postMessage({ ...data, src: frame.src }, '*');
    } else if (
      source === audience &&
      data?.src === frame.src &&
      isShown() &&
      data.remoteHash !== address
    ) {
      address = data.remoteHash;
      // Inside an attribute, a bare `URL` is the document's address.
      const url = Object.assign(new window.URL(frame.src), { hash: address });
      frame.contentWindow?.location.replace(url);
    } else if (source?.opener === window && origin === window.origin && /reveal-notes/.test(data)) {
      speaker = source;
      speaker.addEventListener('keydown', pass, true);
      if (isShown()) send('remote:where');
    } else if (speaker && source?.parent === speaker && isShown()) send(data);
  });
  send('remote:offer');
  if (audience) frame.inert = true;
  else if (isShown()) send('slide:start');
}
