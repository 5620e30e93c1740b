import { expect } from 'vitest';
import { lostWritesOf } from '../../check/durability/run-lost-writes.ts';
import { freePlayOf } from '../../protocols/free-play.ts';
import { randomSearch } from '../../protocols/testing/every-folder/random-search.ts';
import type { SharedTests } from '../../protocols/testing/every-folder/shared-runs.ts';
import { createRandomPicker } from '../../session/testing/walks.ts';
import { isServerId } from '../../sim/data/identifiers.ts';
import { streamKey } from '../../sim/data/random.ts';
import { seconds } from '../../sim/data/time.ts';
import { Run } from '../../sim/run/run.ts';
import { loadNarrator } from '../episodes/load-narrator.ts';
import { episodeOfLastActionAt } from '../stops/narrator.ts';
import { headlineOf } from './headline.ts';
import { requestResultsOf } from './result-history.ts';

const GAP_MICROS = seconds(1.5);

export const appliesTo = (protocol) =>
  ['put', 'get'].every((kind) => protocol.operations.includes(kind)) &&
  protocol.readsReturn !== 'beliefs' &&
  freePlayOf(protocol).scenario.clients.length > 0;

export const tests: SharedTests = async (protocol) => {
  const { phases } = await loadNarrator(protocol);
  const { scenario } = freePlayOf(protocol);
  const longestMicros = Math.max(
    0,
    ...protocol.parameters.flatMap(({ default: usual, kind, name }) =>
      kind === 'duration' ? (scenario.parameters?.[name] ?? usual) : [],
    ),
  );
  const last = protocol.operations.includes('delete') ? 'delete' : 'put';

  const checkWords = (run: Run): void => {
    if (lostWritesOf(run).verdict.kind === 'violated') return;
    for (const { fate } of requestResultsOf(run, phases).values())
      if (fate.request.outcome === 'ok') expect(fate.result.effect, fate.text).not.toBe('lost');
    for (const stop of episodeOfLastActionAt(run).stops)
      expect(headlineOf(stop)).not.toMatch(/\b(is|was|be) lost\b|write delete/);
  };

  randomSearch(
    'calls no acknowledged write lost in a run without faults, even after the longest timer',
    { count: 1, cost: 20 },
    async (seeds) => {
      for (const seed of seeds) {
        const pick = createRandomPicker(streamKey(seed, protocol.id));
        const run = Run.start(protocol, { ...scenario, seed });
        const clients = run.world.nodeIds.filter((id) => !isServerId(id));
        const send = (kind: string, waitMicros: number): void => {
          const operation = {
            kind,
            key: 'x',
            ...(kind === 'put' && { value: `v${run.eventCount}` }),
          };
          run.intervene({
            kind: 'operation',
            client: pick([clients[0], pick(clients)]),
            operation,
          });
          checkWords(run);
          run.advanceTo(run.nowMicros + waitMicros);
          checkWords(run);
        };
        run.advanceTo(GAP_MICROS);
        send('put', GAP_MICROS);
        send(pick(['get', 'put', last]), GAP_MICROS);
        send(last, longestMicros + GAP_MICROS);
        send(pick(['get', 'put']), GAP_MICROS);
      }
    },
  );
};
