const TIME =
  'Time is virtual there: take it from the event or the world, in whole microseconds (Micros).';
const LATER =
  'Only the kernel makes things happen later: return a setTimer effect, or put an event on its queue.';
const PAGE =
  'That code also runs without a page: do it in src/session, src/stage or src/panels, and pass the result in.';
const LOCALE =
  'Languages differ between machines: compare strings with < and >, and put things into words in a file words.ts, in English.';
const RANDOM =
  'Every draw comes from the seed: draw from the named random stream of the node or the link.';
const COLLECTED = 'When memory is reclaimed differs from run to run: hold a plain reference.';

/** Globals that a deterministic layer must not use, with the alternative for each. */
export const BANNED_GLOBALS: ReadonlyMap<string, string> = new Map([
  ['Date', TIME],
  ['performance', TIME],
  ['setTimeout', LATER],
  ['setInterval', LATER],
  ['setImmediate', LATER],
  ['queueMicrotask', LATER],
  ['requestAnimationFrame', LATER],
  ['requestIdleCallback', LATER],
  ['window', PAGE],
  ['document', PAGE],
  ['localStorage', PAGE],
  ['sessionStorage', PAGE],
  ['navigator', PAGE],
  ['location', PAGE],
  ['fetch', PAGE],
  ['process', PAGE],
  [
    'globalThis',
    'Name the global itself, so that a reader and this guard can see which one it is.',
  ],
  ['Intl', LOCALE],
  ['crypto', RANDOM],
  ['WeakRef', COLLECTED],
  ['FinalizationRegistry', COLLECTED],
]);

/**
 * Methods that a deterministic layer must not call on any object, with the alternative for each.
 */
export const BANNED_METHODS: ReadonlyMap<string, string> = new Map(
  [
    'localeCompare',
    'toLocaleString',
    'toLocaleDateString',
    'toLocaleTimeString',
    'toLocaleLowerCase',
    'toLocaleUpperCase',
  ].map((name) => [name, LOCALE]),
);

/** Members of Math whose results the language defines to the last bit. */
export const EXACT_MATH: ReadonlySet<string> = new Set([
  'abs',
  'ceil',
  'clz32',
  'floor',
  'fround',
  'imul',
  'max',
  'min',
  'round',
  'sign',
  'sqrt',
  'trunc',
]);

/** Suggests a deterministic replacement for an inexact member of Math. */
export function insteadOfMath(member: string): string {
  if (member === 'random') return RANDOM;
  return `Engines differ in its last bits: use + - * /, one of Math.${[...EXACT_MATH].join(', ')}, or a table of integers.`;
}

const UNOWNED =
  'Its result could arrive after the input has changed or the component has gone: load with useAsync, or run a command with useAsyncAction.';

/** Ways to wait that a component or hook in src/panels must not use, with the alternative for each. */
export const BANNED_IN_COMPONENTS: ReadonlyMap<string, string> = new Map([
  ['await', UNOWNED],
  ['then', UNOWNED],
  [
    'AbortController',
    'Take the signal that useAsync, useAsyncAction or useJob passes to its work.',
  ],
  ['startWebWorker', 'Run the work with useJob, which stops its workers and returns their errors.'],
]);

/** The functions that own the work in their first argument, where waiting is therefore allowed. */
export const OWNING_CALLS: ReadonlySet<string> = new Set([
  'useAsync',
  'run',
  'open',
  'lazyComponent',
]);

/** The layers that run in the page and may read real time. */
export const PAGE_LAYERS: ReadonlySet<string> = new Set([
  'main',
  'workers',
  'session',
  'ui',
  'figures',
  'stage',
  'panels',
]);

/** Matches a reading of the browser's clock, and a test that replaces it. */
export const BROWSER_CLOCK = /\bperformance\.now\b|\bspyOn\(performance, 'now'/;

/** The alternative to `BROWSER_CLOCK`. */
export const INSTEAD_OF_BROWSER_CLOCK =
  'Call readClock from src/runtime/clock.ts. It stands still in unit tests, which move it with src/runtime/testing/test-clock.ts.';

/** Matches the functions that create a zustand store: zustand's own, a session's and a job's. */
export const STORE_FACTORY = /^create(Store|Session|\w*Job)?$/;

/** The alternative to calling a `STORE_FACTORY` as a module loads. */
export const INSTEAD_OF_STORE_FACTORY =
  'Its state would reach the next test file: use createGlobalStore from src/runtime/stores.ts, or pass a session or a job to registerGlobal.';
