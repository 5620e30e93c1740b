import { expect } from 'vitest';
import { freePlayOf } from '../../protocols/free-play.ts';
import { regressionSeedsOf } from '../../protocols/testing/every-folder/conformance-of.ts';
import { randomSearch } from '../../protocols/testing/every-folder/random-search.ts';
import type { SharedTests } from '../../protocols/testing/every-folder/shared-runs.ts';
import { draw, pick, randomBelow } from '../../sim/data/random.ts';
import { messageIdOf } from '../../sim/run/record.ts';
import { validClusterSizesOf } from '../setup/modes.ts';
import { changeSetup } from '../setup/setup.ts';
import { planWhatIfTable } from './plan-table.ts';
import { serversOf } from './plots/attempt.ts';
import { assumesSynchrony } from './plots/timing.ts';
import { decodeQuestion, loadWhatIfTables } from './question.ts';
import { whatIfCellsOf, whatIfTableRequestOf } from './table.ts';

/** Longer than any election timeout. */
const STORM_MICROS = 1_000_000;
/** A synchronous protocol's messages all arrive, and at most this late. */
const SLACK_MICROS = 10_000;

/** Drops or delays the messages in flight. Until it ends, links between servers also lose, delay and reorder later ones. */
const createAdversary = (next) => {
  let links = [];
  const below = (limit) => randomBelow(next(), limit);
  return {
    begin(run) {
      const isBounded = assumesSynchrony(run.protocol, run.scenario);
      for (const message of run.world.messages().map(messageIdOf)) {
        const byMicros = 1 + below(isBounded ? SLACK_MICROS : pick(next(), [50_000, STORM_MICROS]));
        const isLost = !isBounded && below(2) === 0;
        run.intervene(isLost ? { kind: 'drop', message } : { kind: 'delay', message, byMicros });
      }
      const servers = serversOf(run.scenario);
      const share = pick(next(), [2, 4]);
      links = servers
        .flatMap((from) => servers.map((to) => ({ from, to })))
        .filter(({ from, to }) => from !== to && below(share) === 0)
        .map((link) => ({ ...link, settings: run.world.linkSettings(link.from, link.to) }));
      for (const link of links) {
        const [min, max] = link.settings.latencyMicros;
        const settings = isBounded
          ? { latencyMicros: [min, max + SLACK_MICROS] }
          : {
              latencyMicros: [min, max + below(STORM_MICROS / 4)],
              loss: pick(next(), [0, 0.3, 1]),
              reordering: 0.5,
            };
        run.intervene({ kind: 'setLink', ...link, settings });
      }
    },
    end(run) {
      run.advanceTo(run.nowMicros + below(STORM_MICROS));
      for (const link of links) run.intervene({ kind: 'setLink', ...link });
      run.advanceTo(run.nowMicros + 2 * STORM_MICROS);
    },
  };
};

export const appliesTo = (protocol) => protocol.freePlay?.loadTables !== undefined;

export const tests: SharedTests = (protocol) => {
  const options = { count: 1, cost: 40, regressions: regressionSeedsOf(protocol, 'must') };
  randomSearch('cannot refute a result that must be so', options, async (seeds) => {
    const tables = await loadWhatIfTables(protocol);
    const { scenario: usual } = freePlayOf(protocol);
    const sizes = validClusterSizesOf(protocol, usual).filter((size) => size > 2 && size < 8);
    const questions = [
      ...tables.questions.flatMap(({ id, theory }) => (theory ? id : [])),
      ...Object.keys(tables.theories ?? {}).map((fault) => `${fault}.nothing`),
    ].map(decodeQuestion);
    if (questions.length === 0) return;
    for (const seed of seeds) {
      let draws = 0;
      const next = () => draw(seed, draws++);
      for (const question of questions) {
        // The first seed tries the tables that the page opens with.
        const nodes = seed === 1 ? usual.nodes : pick(next(), sizes);
        const setup = changeSetup(protocol, usual, { nodes, seed: randomBelow(next(), 1e6) });
        const request = whatIfTableRequestOf(protocol, setup, question, tables);
        const table = await planWhatIfTable(protocol, request, 1, createAdversary(next));
        for (const { attempts, name, reason, scenario } of whatIfCellsOf(table)) {
          if (!reason?.must) continue;
          // The adversary spares such a protocol, so its mark must say so.
          if (assumesSynchrony(protocol, scenario)) expect(reason.assumesTiming).toBe(true);
          const played = pick(next(), attempts).play([]);
          const where = `Seed ${seed}, ${nodes} servers. ${table.title} ${name}: ${played.text}`;
          if (!played.isMoot) expect.soft(played.outcome, where).toBe(reason.must);
        }
      }
    }
  });
};
