import { expect } from 'vitest';
import { judgeRun } from '../../check/run/judge-run.ts';
import { freePlayOf } from '../../protocols/free-play.ts';
import { regressionSeedsOf } from '../../protocols/testing/every-folder/conformance-of.ts';
import { randomSearch } from '../../protocols/testing/every-folder/random-search.ts';
import type { SharedTests } from '../../protocols/testing/every-folder/shared-runs.ts';
import { isServerId } from '../../sim/data/identifiers.ts';
import { draw, pick, streamKey } from '../../sim/data/random.ts';
import { Run } from '../../sim/run/run.ts';
import { loadNarrator } from '../episodes/load-narrator.ts';
import { setupVariantsOf } from '../setup/modes.ts';
import { changeSetup } from '../setup/setup.ts';
import { requestResultsOf } from './result-history.ts';

const ACTIONS_PER_WALK = 9;
const WAITS_MICROS = [12_000, 25_000, 100_000, 400_000];
const WRITES = {
  put: (value) => ({ kind: 'put', key: 'x', value }),
  transaction: (value) => ({ kind: 'transaction', writes: [{ key: 'x', value }] }),
  'write(key+value)': (value) => ({ kind: 'write(key+value)', key: 'x', value }),
};

const writeOf = ({ operations }) => WRITES[operations.find((kind) => kind in WRITES)];

export const appliesTo = (protocol) =>
  writeOf(protocol) !== undefined &&
  protocol.readsReturn !== 'beliefs' &&
  freePlayOf(protocol).scenario.clients.length > 0;

export const tests: SharedTests = async (protocol) => {
  const { phases } = await loadNarrator(protocol);
  const { scenario: usual } = freePlayOf(protocol);

  /** Returns a run of random requests and faults, and the fates after each of them. */
  const walk = (seed, valueAt) => {
    let draws = 0;
    const choose = (items) => pick(draw(streamKey(seed, protocol.id), draws++), items);
    const { changes } = choose([{ changes: {} }, ...setupVariantsOf(protocol, usual)]);
    const run = Run.start(protocol, changeSetup(protocol, { ...usual, seed }, changes), {
      monitors: false,
    });
    run.advanceTo(1_000_000);
    const fates = Array.from({ length: ACTIONS_PER_WALK }, (_, step) => {
      const { world } = run;
      const node = choose(world.nodeIds.filter(isServerId));
      const client = choose(world.nodeIds.filter((id) => !isServerId(id)));
      const request = (operation) => ({ kind: 'operation', client, to: node, operation });
      const write = request(writeOf(protocol)(valueAt(step)));
      const read = protocol.operations.includes('get') ? request({ kind: 'get', key: 'x' }) : write;
      run.intervene(
        choose([
          ...[write, write, write, read, read],
          { kind: world.node(node).status === 'down' ? 'restart' : 'kill', node },
          world.cutLinks().length > 0 ? { kind: 'heal' } : { kind: 'partition', groups: [[node]] },
        ]),
      );
      run.advanceTo(run.nowMicros + choose(WAITS_MICROS));
      return [...requestResultsOf(run, phases).values()].map(({ fate }) => fate);
    }).flat();
    return { run, fates };
  };

  const rowsOf = ({ fates }) =>
    fates
      .filter(({ request }) => request.operation.kind !== 'get')
      .map(
        ({ request, result: { holders, label, missing } }) =>
          `${request.id} ${label} ${JSON.stringify(holders)} ${missing}`,
      );

  randomSearch(
    'gives a repeated value the row of a new one, and calls no read of a linearizable history stale',
    { count: 12, regressions: regressionSeedsOf(protocol, 'identity') },
    (seeds) => {
      for (const seed of seeds) {
        const [distinct, repeated] = [(step) => `${step}`, (step) => `${step % 2}`].map((valueAt) =>
          walk(seed, valueAt),
        );
        expect(rowsOf(repeated), `Walk ${seed}`).toEqual(rowsOf(distinct));
        for (const { fates, run } of [distinct, repeated])
          if (fates.some(({ kind }) => kind === 'stale-read'))
            expect(
              judgeRun(run, { properties: ['linearizable'] })[0].status,
              `Walk ${seed}`,
            ).not.toBe('holds');
      }
    },
  );
};
