import { expect } from 'vitest';
import { freePlayOf } from '../../protocols/free-play.ts';
import { regressionSeedsOf } from '../../protocols/testing/every-folder/conformance-of.ts';
import { randomSearch } from '../../protocols/testing/every-folder/random-search.ts';
import type { SharedTests } from '../../protocols/testing/every-folder/shared-runs.ts';
import { isServerId } from '../../sim/data/identifiers.ts';
import { draw, pick, streamKey } from '../../sim/data/random.ts';
import { Run } from '../../sim/run/run.ts';
import { namedOperationsOf, operationForButton } from '../cluster/named-operations.ts';
import { loadNarrator } from '../episodes/load-narrator.ts';
import { createLostWritesFinderForRun } from '../lookahead/durability.ts';
import { currentClusterView } from './current-view.ts';
import { requestFatesOf } from './fates.ts';
import { requestResultsOf } from './result-history.ts';

const FIRST_REQUESTS = 8;
const ACTIONS = 16;
const WAITS_MICROS = [1_000, 6_000, 6_000, 6_000, 10_000, 20_000, 50_000, 300_000];

export const appliesTo = (protocol) =>
  namedOperationsOf(protocol).length > 0 && freePlayOf(protocol).scenario.clients.length > 0;

export const tests: SharedTests = async (protocol) => {
  const { phases } = await loadNarrator(protocol);
  const named = namedOperationsOf(protocol);
  const describe = ({ request, result, text }) => `${request.id} ${JSON.stringify(result)} ${text}`;

  const check = (run) => {
    const requested = new Set(run.operations.map(({ id }) => id));
    const cluster = currentClusterView(run, requested, {
      judgeDurability: createLostWritesFinderForRun(run),
    });
    const fresh = cluster ? requestFatesOf(protocol, phases, cluster, cluster.requests) : [];
    expect(
      [...requestResultsOf(run, phases).values()].map(({ fate }) => fate).map(describe),
    ).toEqual(fresh.map(describe));
  };

  randomSearch(
    'keeps a settled request’s fate only while it is true',
    { count: 1, cost: 5, regressions: regressionSeedsOf(protocol, 'settledFates') },
    (seeds) => {
      for (const seed of seeds) {
        let draws = 0;
        const choose = (items) => pick(draw(streamKey(seed, protocol.id), draws++), items);
        const run = Run.start(
          protocol,
          { ...freePlayOf(protocol).scenario, seed },
          { monitors: false },
        );
        run.advanceTo(1_000_000);
        for (let step = 0; step < ACTIONS; step++) {
          const { world } = run;
          const node = choose(world.nodeIds.filter(isServerId));
          const request = {
            kind: 'operation',
            client: 'c1',
            operation: operationForButton(run, choose([named[0], ...named]), null),
          };
          const faults = [
            { kind: world.node(node).status === 'down' ? 'restart' : 'kill', node },
            world.cutLinks().length > 0
              ? { kind: 'heal' }
              : { kind: 'partition', groups: [[node]] },
          ];
          run.intervene(step < FIRST_REQUESTS ? request : choose([request, ...faults]));
          for (const micros of WAITS_MICROS) {
            run.advanceTo(run.nowMicros + micros);
            check(run);
          }
        }
        run.seekTo(run.nowMicros - 1_000_000);
        check(run);
      }
    },
  );
};
