/* Helpers for tests of mounted components. Such a test file selects Vitest's happy-dom environment in its first line. */

import { cleanup, configure, render } from '@testing-library/react';
import { userEvent } from '@testing-library/user-event';
import { type ReactNode, StrictMode } from 'react';
import { expect, onTestFinished, vi } from 'vitest';
import { WAIT_MILLIS } from '../../runtime/testing/wait-millis.ts';
import { exposeHandlers } from '../../workers/connection.ts';
import type { Handlers } from '../../workers/pool.ts';

configure({ asyncUtilTimeout: WAIT_MILLIS });

/**
 * Mounts a component until the test ends, and returns Testing Library's queries with a user. The test fails if
 * the page reports a bug, unless it takes that out of `reported`.
 */
export const mount = (element: ReactNode) => {
  const reported: unknown[] = [];
  vi.stubGlobal('reportError', (error: unknown) => reported.push(error));
  onTestFinished(() => {
    cleanup();
    localStorage.clear();
    sessionStorage.clear();
    history.replaceState(null, '', '/');
    expect(reported).toEqual([]);
  });
  return { ...render(element, { wrapper: StrictMode }), user: userEvent.setup(), reported };
};

/** Makes the page's web workers run these handlers on the test's thread. Returns the set of live workers. */
export const stubWorkers = (handlers: Handlers): ReadonlySet<EventTarget> => {
  const live = new Set<EventTarget>();
  class LocalWorker extends EventTarget {
    readonly #channel = new MessageChannel();

    constructor() {
      super();
      live.add(this);
      exposeHandlers(handlers, this.#channel.port2);
      this.#channel.port1.onmessage = ({ data }) =>
        this.dispatchEvent(new MessageEvent('message', { data }));
    }

    postMessage(message: unknown): void {
      this.#channel.port1.postMessage(message);
    }

    terminate(): void {
      live.delete(this);
      this.#channel.port1.close();
    }
  }
  vi.stubGlobal('Worker', LocalWorker);
  return live;
};
