import { expect } from 'vitest';
import { currentLeader, operationForButton } from '../../narration/cluster.ts';
import { freePlayStartMicrosOf } from '../../narration/setup.ts';
import { regressionSeedsOf } from '../../protocols/testing/every-folder/conformance-of.ts';
import { randomSearch } from '../../protocols/testing/every-folder/random-search.ts';
import type { SharedTests } from '../../protocols/testing/every-folder/shared-runs.ts';
import { shortTimeoutsOf, slownessOf } from '../../scenario/timeout-notices.ts';
import { Run } from '../../sim/run/run.ts';
import { clientIds } from '../../sim/world/nodes.ts';
import { clientCardOperations } from '../actions/client-requests.ts';
import { generateRandomPlacement } from '../testing/draw-placement.ts';

/** Sends each card's requests, one after another, and lists whatever is amiss. */
const troubleIn = (protocol, setup) => {
  const run = Run.start(protocol, setup);
  const trouble = new Set();
  run.advanceTo(freePlayStartMicrosOf(protocol, setup) + 1);
  const leader = currentLeader(run)?.id;
  for (const { named } of clientCardOperations(run))
    for (const client of clientIds(setup)) {
      run.intervene({ kind: 'operation', client, operation: operationForButton(run, named, null) });
      run.advanceTo(run.nowMicros + 700_000 * Math.ceil(slownessOf(protocol, setup)));
      if (protocol.needsLeader && (!leader || currentLeader(run)?.id !== leader))
        trouble.add('new leader');
    }
  for (const { monitor } of run.broken) trouble.add(monitor.id);
  for (const { effects } of run.records)
    for (const { id, kind } of effects) if (kind === 'note' && /suspect/.test(id)) trouble.add(id);
  return [...trouble];
};

/** Some free play loses messages, and a probabilistic property then fails now and again, wherever the servers are. */
const isNeverGuaranteed = ({ guarantees }, id) => {
  const stated = guarantees.filter(({ verdict }) => verdict === id);
  return stated.length > 0 && stated.every(({ holds }) => !holds);
};

export const appliesTo = (protocol) => protocol.regionsParameter === undefined;

export const tests: SharedTests = (protocol) => {
  randomSearch(
    'keeps its leader, and has no violation or suspicion, in a healthy placement',
    { count: 4, cost: 3, regressions: regressionSeedsOf(protocol, 'placements') },
    (seeds) => {
      for (const seed of seeds) {
        const setup = generateRandomPlacement(protocol, seed);
        expect(shortTimeoutsOf(protocol, setup), `seed ${seed}`).toEqual([]);
        const lossless = { ...setup, network: { ...setup.network, loss: 0 } };
        expect(troubleIn(protocol, lossless), `seed ${seed}`).toEqual([]);
        if (setup.network?.loss)
          expect(
            troubleIn(protocol, setup).filter((id) => !isNeverGuaranteed(protocol, id)),
            `seed ${seed}, with loss`,
          ).toEqual([]);
      }
    },
  );
};
