import { expect, it } from 'vitest';
import { isRegistered } from '../../../protocols/testing/every-folder/selected.ts';
import type { SharedTests } from '../../../protocols/testing/every-folder/shared-runs.ts';
import { runOptions } from '../../../scenario/run-options.ts';
import { withAwaitedActionsUntil } from '../../../scenario/stories/pending-stops.ts';
import { Run } from '../../../sim/run/run.ts';
import { findFirstDiagramEvent } from '../../inspect/run-diagram/extent.ts';
import { loadDiagramForExport } from './load-diagram.ts';

export const appliesTo = isRegistered;

export const tests: SharedTests = (protocol) => {
  it('draws the whole introduction for a reader who is at its start', async () => {
    const { scenario } = protocol.scenarios.find(({ id }) => id === 'first-visit');
    const { signal } = new AbortController();
    const times = scenario.captions.map(({ atMicros }) => atMicros).filter(Boolean);
    const ended = Run.start(
      protocol,
      withAwaitedActionsUntil(protocol, scenario, times.at(-1)),
      runOptions,
    );
    ended.advanceTo(times.at(-1));
    const { description } = await loadDiagramForExport(Run.start(protocol, scenario), true, signal);
    expect(description).toEqual((await loadDiagramForExport(ended, false, signal)).description);
    expect(description.at(-1)).not.toMatch(/everything from|the run before/);
    expect(findFirstDiagramEvent(ended)).toBeLessThanOrEqual(ended.events.countUntil(times[0]));
  });
};
