/**
 * Runs the built page in a simulated window of one size, and posts its markup at the moment that it first renders.
 */
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { parentPort, workerData } from 'node:worker_threads';
import { Window } from 'happy-dom';

/** @type {{ folder: string, entry: string, width: number, height: number }} */
const { folder, entry, width, height } = workerData;

/** The scene's size in the HTML. The browser fits it to the window before showing it. */
const STAGE = { width: 760, height: 540 };

/** Parts that only the live stage can keep true: messages in flight, and controls that appear on hover. */
const LIVE_ONLY = 'defs, .Messages-layer, .Links-end';

const window = new Window({ url: 'http://127.0.0.1/', width, height });
const { document } = window;
document.body.innerHTML = '<div id="root"></div>';
document.documentElement.setAttribute('data-first', 'frame');

/** @type {Map<string, boolean>} */
const media = new Map();
const matchMedia = window.matchMedia.bind(window);
window.matchMedia = (query) => {
  const list = matchMedia(query);
  if (!query.includes('prefers-')) media.set(query, list.matches);
  return list;
};
const { prototype } = window.Element;
const measure = prototype.getBoundingClientRect;
prototype.getBoundingClientRect = function () {
  return Object.assign(measure.call(this), this.matches('.Stage-stage') ? STAGE : {});
};

// The simulated window would discard colours in notations that it does not know.
Object.defineProperty(window.SVGElement.prototype, 'style', {
  get() {
    const set = (
      /** @type {object} */ _,
      /** @type {string} */ name,
      /** @type {string} */ value,
    ) => {
      const property = name.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`);
      this.setAttribute('style', `${this.getAttribute('style') ?? ''}${property}:${value};`);
      return true;
    };
    return new Proxy({}, { set });
  },
});
// Vite's loader waits for the style sheets that it adds, which are of no use here.
document.head.appendChild = (link) => {
  setTimeout(() => link.dispatchEvent(new window.Event('load')));
  return link;
};
// With the clock stopped, no time budget runs out, so a slow machine renders the same frame.
performance.now = () => 0;

for (const name of Object.keys(window))
  if (!(name in globalThis)) Reflect.set(globalThis, name, Reflect.get(window, name));
Object.assign(globalThis, {
  window,
  location: window.location,
  history: window.history,
  matchMedia: window.matchMedia,
  getComputedStyle: window.getComputedStyle.bind(window),
  addEventListener: window.addEventListener.bind(window),
  // Whatever waits for a painted frame is not part of the first one.
  requestAnimationFrame: () => 0,
  cancelAnimationFrame: () => {},
  reportError: (/** @type {unknown} */ error) => {
    throw error;
  },
});
Object.defineProperty(globalThis, 'localStorage', { value: window.localStorage });

const root = document.getElementById('root');
const observer = new window.MutationObserver(() => {
  observer.disconnect();
  const page = root?.firstElementChild?.cloneNode(true);
  const scene = page?.querySelector('.Stage-scene');
  if (!page || !scene) throw new Error(`The page first rendered no cluster: ${root?.textContent}`);
  for (const part of scene.querySelectorAll(LIVE_ONLY)) part.remove();
  scene.parentElement?.remove();
  page.setAttribute('data-first-frame', '');
  page.setAttribute('data-loading', '');
  parentPort?.postMessage({ page: page.outerHTML, scene: scene.outerHTML, media: [...media] });
});
if (root) observer.observe(root, { childList: true });
await import(pathToFileURL(join(folder, entry)).href);
