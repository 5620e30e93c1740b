/* The script at the end of index.html. It shows the home page's first frame, which the build has rendered. */
import { readLocalStorage } from '../session/storage/local.ts';
import { keepEarlyInput, UNTIL_LIVE } from './early-input.ts';
import { fitScene } from './fit-scene.ts';

/** A media query that the page asked, and its answer when the frame was rendered. */
type Condition = readonly [query: string, matches: boolean];

const isHome = (): boolean => /^#?\/?$/.test(location.hash);

const hasOpenPanel = (): boolean =>
  /"is(Dock|Side)Open":true/.test(readLocalStorage('quorate.layout') ?? '');

/** Whether the page will open as the build rendered it: at home, with Raft and the default panels. */
const opensAsRendered = (): boolean => {
  const { dataset } = document.documentElement;
  return (
    isHome() &&
    !/[?&](present|embed|timestamps)\b/.test(location.search) &&
    !('scorm' in dataset) &&
    document.getElementById('custom-protocols') === null &&
    !hasOpenPanel()
  );
};

const suitsWindow = ({ dataset }: HTMLTemplateElement): boolean => {
  const conditions: readonly Condition[] = JSON.parse(dataset['media'] ?? '[]');
  return conditions.every(([query, matches]) => matchMedia(query).matches === matches);
};

const start = (root: HTMLElement, rendered: HTMLElement, scene: SVGSVGElement): void => {
  const placeholder = [...root.children];
  const layouts = [...rendered.querySelectorAll('template')];
  let shown: HTMLTemplateElement | undefined;
  const draw = (layout: HTMLTemplateElement): boolean => {
    if (layout !== shown) {
      root.replaceChildren(layout.content.cloneNode(true));
      root.querySelector('.Stage-stage')?.append(scene);
    }
    const box = scene.parentElement?.getBoundingClientRect();
    return (
      !!box && fitScene(scene, { width: Math.floor(box.width), height: Math.floor(box.height) })
    );
  };
  const update = (): void => {
    if (root.querySelector(UNTIL_LIVE) === null) return;
    const layout = opensAsRendered() ? layouts.find(suitsWindow) : undefined;
    shown = layout && draw(layout) ? layout : undefined;
    if (shown === undefined) root.replaceChildren(...placeholder);
    document.documentElement.dataset['first'] = shown ? 'frame' : isHome() ? 'home' : 'run';
  };
  update();
  addEventListener('resize', update);
  addEventListener('hashchange', update);
  keepEarlyInput(root);
};

/** Names the address's protocol in the placeholder, from the titles that the build has listed. */
const nameProtocol = (): void => {
  const [, id] = location.hash.split(/[/?]/);
  const title = document.getElementById('first-script')?.getAttribute(`data-title-${id}`);
  if (!title) return;
  for (const line of document.querySelectorAll('.first-link b, .first-loading'))
    line.textContent = `Loading ${title}…`;
};

nameProtocol();
const root = document.getElementById('root');
const rendered = document.getElementById('first-frame');
const scene = rendered?.querySelector('svg');
rendered?.remove();
if (root && rendered && scene && opensAsRendered()) start(root, rendered, scene);
