/* Vitest has no option for the timeout of `vi.waitFor` and `vi.waitUntil`, which give up after one second. */
import { vi } from 'vitest';
import { WAIT_MILLIS } from './wait-millis.ts';

type Options = Parameters<typeof vi.waitFor>[1];

const withDefault = (options: Options): Options =>
  typeof options === 'number' ? options : { timeout: WAIT_MILLIS, ...options };

const { waitFor, waitUntil } = vi;
vi.waitFor = (check, options) => waitFor(check, withDefault(options));
vi.waitUntil = (check, options) => waitUntil(check, withDefault(options));
