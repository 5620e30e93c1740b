import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { isRegistered } from '../../../protocols/testing/every-folder/selected.ts';
import type { SharedTests } from '../../../protocols/testing/every-folder/shared-runs.ts';
import { session } from '../../../session/store.ts';
import { shuffled, streamKey } from '../../../sim/data/random.ts';
import { Run } from '../../../sim/run/run.ts';
import { loadPrintout } from './load-printout.ts';

export const appliesTo = isRegistered;

export const tests: SharedTests = (protocol) => {
  beforeEach(() => {
    vi.stubGlobal('location', new URL('https://example.org/'));
    vi.stubGlobal('matchMedia', () => ({ matches: true }));
  });

  afterEach(() => vi.unstubAllGlobals());

  it('ends a playground’s slides on the shared moment, and shows each page as a replay would', async () => {
    const { scenario } = protocol.scenarios.find(({ id }) => id === 'playground');
    const [sharedMicros] = shuffled(streamKey(1, protocol.id), [400_000, 1_234_567, 3_000_000]);
    session.open(protocol, scenario, sharedMicros, { pausedBy: 'user' });
    while (session.store.getState().pendingSeek !== null) session.frame(100);
    const { pages } = await loadPrintout(new AbortController().signal);
    expect(pages.at(-1).atMicros).toBe(sharedMicros);
    const replay = Run.start(protocol, scenario);
    for (const { atMicros, sides } of pages) {
      replay.seekTo(atMicros);
      expect(sides[0].view.playback.theRun().fingerprint()).toBe(replay.fingerprint());
      expect(sides[0].caption).not.toBe('');
    }
  });
};
