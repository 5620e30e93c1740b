import { vi } from 'vitest';

/** Stubs the parts of the browser's location and history that the router uses. */
export const fakeBrowser = (hash: string) => {
  const listeners = new Map<string, Set<() => void>>();
  const entries = [hash];
  const states: unknown[] = [null];
  let place = 0;
  let writes = 0;
  const location = {
    get hash() {
      return entries[place] ?? '';
    },
    get href() {
      return `https://example.org/quorate/${this.hash}`;
    },
  };
  const go = (steps: number): void => {
    place += steps;
    for (const type of ['popstate', 'hashchange']) {
      for (const listener of [...(listeners.get(type) ?? [])]) listener();
    }
  };
  vi.stubGlobal('location', location);
  vi.stubGlobal('history', {
    get state() {
      return states[place];
    },
    go,
    pushState: (state: unknown, _title: string, next: string) => {
      entries.splice(place + 1, entries.length, next);
      states.splice(place + 1, states.length, state);
      place++;
      writes++;
    },
    replaceState: (state: unknown, _title: string, next: string) => {
      entries[place] = next;
      states[place] = state;
      writes++;
    },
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
    writes: () => writes,
    back: () => go(-1),
    /** Simulates a click on the address bar. */
    blur: () => {
      for (const listener of listeners.get('blur') ?? []) listener();
    },
    /** Simulates pasting a hash into the address bar. */
    enter: (next: string) => {
      entries.splice(place + 1, entries.length, next);
      states.splice(place + 1, states.length, null);
      go(1);
    },
  };
};
