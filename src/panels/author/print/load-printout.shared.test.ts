import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { describeFigure } from '../../../figures/describe.ts';
import { figureInput } from '../../../kit/figures/input.ts';
import { violationToMarkAt } from '../../../narration/violations.ts';
import { isRegistered } from '../../../protocols/testing/every-folder/selected.ts';
import type { SharedTests } from '../../../protocols/testing/every-folder/shared-runs.ts';
import { pageSession } from '../../../session/store.ts';
import { shuffled, streamKey } from '../../../sim/data/random.ts';
import { Run } from '../../../sim/run/run.ts';
import { describeStage } from '../../../stage/description/describe-stage.ts';
import { StageViewModelBuilder } from '../../../stage/stage-view.ts';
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
    pageSession.open(protocol, scenario, sharedMicros, { isPausePressed: true });
    while (pageSession.store.getState().pendingSeek !== null) pageSession.frame(100);
    const { pages } = await loadPrintout(new AbortController().signal);
    expect(pages.at(-1).atMicros).toBe(sharedMicros);
    const replay = Run.start(protocol, scenario);
    for (const { atMicros, sides } of pages) {
      replay.seekTo(atMicros);
      expect(sides[0].view.playback.theRun().fingerprint()).toBe(replay.fingerprint());
      expect(sides[0].caption).not.toBe('');
    }
  });

  it('shows nothing on a page of the introduction that only a later page knows', async () => {
    const { scenario } = protocol.scenarios.find(({ id }) => id === 'first-visit');
    pageSession.open(protocol, scenario, 0, { isPausePressed: true });
    const { pages } = await loadPrintout(new AbortController().signal);
    const own = await protocol.loadFigure?.();
    const pictureOf = (run: Run) => ({
      stage: describeStage(run, new StageViewModelBuilder().build(run), false),
      harm: violationToMarkAt(run)?.label,
      figures: own?.figures(figureInput(run)).flatMap(describeFigure),
    });
    for (const { atMicros, sides } of pages) {
      const run = sides[0].view.playback.theRun();
      const alone = Run.start(protocol, run.scenario);
      alone.advanceTo(atMicros);
      expect(pictureOf(run)).toEqual(pictureOf(alone));
    }
  });
};
