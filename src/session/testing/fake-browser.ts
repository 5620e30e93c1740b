import { vi } from 'vitest';

/** Stubs the parts of the browser's location, history and session storage that the router uses. */
export const fakeBrowser = (hash: string) => {
  const listeners = new Map<string, Set<(event: object) => void>>();
  const stored = new Map<string, string>();
  const entries = [hash];
  const states: unknown[] = [null];
  let index = 0;
  let writes = 0;
  let isIgnoring = false;
  const location = {
    get hash() {
      return entries[index] ?? '';
    },
    get href() {
      return `https://example.org/quorate/${this.hash}`;
    },
  };
  /** Returns whether a listener has prevented the default. */
  const fire = (type: string): boolean => {
    const preventDefault = vi.fn();
    for (const listener of [...(listeners.get(type) ?? [])]) listener({ type, preventDefault });
    return preventDefault.mock.calls.length > 0;
  };
  const go = (steps: number): void => {
    index += steps;
    for (const type of ['popstate', 'hashchange']) fire(type);
  };
  const write = (isNew: boolean) => (state: unknown, _title: string, next: string) => {
    writes++;
    if (isIgnoring) return;
    const address = next.replace(/^[^#]*/, '');
    if (isNew) for (const list of [entries, states]) list.length = index + 1;
    if (isNew) index++;
    entries[index] = address;
    states[index] = state;
  };
  vi.stubGlobal('location', location);
  vi.stubGlobal('history', {
    get state() {
      return states[index];
    },
    pushState: write(true),
    replaceState: write(false),
  });
  vi.stubGlobal('sessionStorage', {
    getItem: (key: string) => stored.get(key) ?? null,
    setItem: (key: string, text: string) => stored.set(key, text),
    removeItem: (key: string) => stored.delete(key),
  });
  vi.stubGlobal('window', {
    addEventListener: (type: string, listener: () => void) =>
      listeners.set(type, (listeners.get(type) ?? new Set()).add(listener)),
    removeEventListener: (type: string, listener: () => void) =>
      listeners.get(type)?.delete(listener),
    setTimeout: (run: () => void, millis: number) => setTimeout(run, millis),
    clearTimeout: (timer: number) => clearTimeout(timer),
  });
  return {
    location,
    entries,
    fire,
    index: () => index,
    writes: () => writes,
    back: () => go(-1),
    forward: () => go(1),
    /** Ignores writes in silence, as Chromium does after a burst of them. */
    ignoreWrites: (ignores: boolean) => {
      isIgnoring = ignores;
    },
    /** Simulates pasting a hash into the address bar. */
    enter: (next: string) => {
      entries.splice(index + 1, entries.length, next);
      states.splice(index + 1, states.length, null);
      go(1);
    },
  };
};
