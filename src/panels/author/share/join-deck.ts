/** The part of reveal.js's global that says whether an embedded deck takes keys without the focus. */
interface DeckWindow {
  readonly Reveal?: { readonly getConfig?: () => { readonly keyboardCondition?: unknown } };
}

/**
 * On a reveal.js slide, passes a remote's keys to the frame, which turns the slide after its last stop. Keys are passed
 * only once the frame has accepted them, so that a frame that fails to load cannot block the lecture.
 *
 * reveal.js sends `slide:start` to the frames of the first slide before they have loaded, so this function sends it
 * again. The alternative, reveal.js's `data-src`, shows nothing outside a deck and restarts the run on every visit.
 *
 * The speaker view is a second window with its own copy of the deck. From its heartbeat message, the audience's copy
 * learns to listen for keys in that window too. Only the audience's frame steps, so that the slide turns once, and the
 * speaker's preview follows that frame's address.
 *
 * This function's text is pasted into the frame's `onload` attribute, so it can use nothing else from Quorate.
 */
export function forwardRemoteKeysToFrame(frame: HTMLIFrameElement): void {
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
      // `window.URL` is needed, because in an event handler attribute a bare `URL` means `document.URL`.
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
