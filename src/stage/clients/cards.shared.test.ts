import { expect, it } from 'vitest';
import { randomWalkWithUniqueValues } from '../../narration/cluster/testing/marked-walk.ts';
import { loadNarrator } from '../../narration/index.ts';
import { clientCardOf, formatClientCard } from '../../narration/results.ts';
import type { SharedTests } from '../../protocols/testing/every-folder/shared-runs.ts';
import { OperationsLog } from '../../sim/clients/operations-log.ts';
import type { Run } from '../../sim/run/run.ts';
import { StageViewModelBuilder } from '../stage-view.ts';
import { shownReplyTags } from './shown-tags.ts';

/** Rebuilds a client's history from the events that have happened at that client, and no others. */
const historyAt = (run: Run, client: string) => {
  const log = new OperationsLog(run.protocol);
  for (const record of run.records.between(0, run.eventCount))
    if (record.node === client) log.observe(record);
  return log.records;
};

const checkCards = (run: Run, builder: StageViewModelBuilder): void => {
  const view = builder.build(run);
  for (const { id, screen } of view.clients.values()) {
    const history = historyAt(run, id);
    expect(screen?.card ?? null, `${id} at ${run.nowMicros} µs`).toEqual(
      clientCardOf(history, run.protocol),
    );
    if (screen === null) continue;
    const { outcome } = history.at(-1)!;
    expect(formatClientCard(screen.card)).not.toMatch(/undefined|NaN|\[object/);
    expect(screen.card.state === 'unknown').toBe(outcome === 'unknown');
    expect(screen.card.state === 'waiting').toBe(outcome === 'open');
    if (shownReplyTags(run, view).has(screen.last.id)) expect(outcome).toBe('ok');
  }
};

export const tests: SharedTests = (protocol) => {
  it.each([1, 2])(
    'draws a card from its client’s history alone, also after rewinding (seed %i)',
    async (seed) => {
      await loadNarrator(protocol);
      const builder = new StageViewModelBuilder();
      const moments: (readonly [Run, number])[] = [];
      for (const run of randomWalkWithUniqueValues(protocol, seed)) {
        checkCards(run, builder);
        moments.unshift([run, run.nowMicros]);
      }
      for (const [run, micros] of moments.filter((_, index) => index % 3 === 1)) {
        run.seekTo(micros);
        checkCards(run, builder);
      }
    },
  );
};
