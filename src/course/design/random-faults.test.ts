import { describe, expect, it } from 'vitest';
import { freePlayStartMicrosOf, timeoutScaleOf } from '../../narration/setup.ts';
import { loadProtocol } from '../../protocols/index.ts';
import { returnsElement } from '../../sim/clients/returned-elements.ts';
import { draw, streamKey } from '../../sim/data/random.ts';
import { Run } from '../../sim/run/run.ts';
import { buildDesign } from './build-design.ts';
import { judgeDesign } from './judge-design.ts';
import { COVERED_FAILURES, DESIGN_PROTOCOLS } from './problem.ts';
import { PROBLEMS } from './problems.ts';
import { designSeeds, drawDesign } from './testing/random-design.ts';

const USERS = ['virginia', 'dublin'];
const CLIENTS = ['c1', 'c2'];
const TRIALS = 4;
const IMPOSSIBLE = PROBLEMS.filter(({ id }) => ['seats', 'ledger'].includes(id));

const GENERAL = COVERED_FAILURES.flatMap((failure) => [
  { kind: 'service', requests: ['write', 'read'], users: USERS, failures: [failure] },
  { kind: 'no-loss', failures: [failure] },
  { kind: 'fresh-reads', failures: [failure] },
]);

/** Fails something at a random moment of a busy run, and returns the kinds of requirement that the clients' replies break. */
const breakAtRandom = (protocol, { design, scenario }, failure, seed) => {
  let count = 0;
  const below = (limit) => draw(streamKey(seed, failure), count++) % limit;
  const unit = 100_000 * timeoutScaleOf(protocol, scenario);
  const run = Run.start(protocol, scenario, { monitors: false });
  run.advanceTo(freePlayStartMicrosOf(protocol, scenario) + below(3 * unit));
  const servers = design.servers.map((_, index) => `n${index + 1}`);
  const regionOf = (id) => (id[0] === 'c' ? USERS : design.servers)[Number(id[1]) - 1];
  const victim = servers[below(servers.length)];
  const inside = [...servers, ...CLIENTS].filter((id) =>
    failure === 'server-destroyed' ? id === victim : regionOf(id) === regionOf(victim),
  );
  const outside = [...servers, ...CLIENTS].filter((id) => !inside.includes(id));
  const saved = () =>
    run.operations.filter(({ operation, outcome }) => operation.kind === 'put' && outcome === 'ok');
  const isIdle = (client) =>
    run.operations.findLast((each) => each.client === client)?.outcome !== 'open';
  const send = (client, operation) => {
    run.intervene({ kind: 'operation', client, operation });
    run.advanceTo(run.nowMicros);
  };
  // Every write has its own key, so a read that began after its reply must return it.
  const work = (steps) => {
    for (let step = 0; step < steps; step++) {
      const key = saved().at(-1)?.operation.key;
      for (const client of CLIENTS.filter(isIdle))
        if (below(2) === 0) send(client, { kind: 'put', key: `k${below(1e6)}`, value: 'v' });
        else if (key) send(client, { kind: 'get', key });
      run.advanceTo(run.nowMicros + 1 + below(unit / 2));
    }
  };
  work(4 + below(8));
  if (failure === 'region-cut-off') run.intervene({ kind: 'partition', groups: [inside, outside] });
  else
    for (const node of inside.filter((id) => servers.includes(id))) {
      for (const to of servers)
        if (to !== node && below(3) > 0) run.intervene({ kind: 'cut', from: node, to });
      run.intervene({ kind: 'kill', node, destroys: true });
    }
  work(40);
  const insist = (client, operation) => {
    for (let attempt = 0; attempt < 4; attempt++) {
      while (!isIdle(client)) run.stepForward();
      run.advanceTo(run.nowMicros + 1 + attempt * 10 * unit);
      send(client, operation);
      while (!isIdle(client)) run.stepForward();
      const reply = run.operations.findLast((each) => each.client === client);
      if (reply.outcome === 'ok') return reply;
    }
    return null;
  };
  const hasService = CLIENTS.every(
    (client) =>
      insist(client, { kind: 'put', key: `${client}k`, value: 'v' }) &&
      insist(client, { kind: 'get', key: 'x' }),
  );
  const misses = (read) =>
    read.operation.kind === 'get' &&
    read.outcome === 'ok' &&
    read.operation.key !== 'x' &&
    !returnsElement(read, 'v');
  const isStale = run.operations.some(misses);
  if (failure === 'region-cut-off') run.intervene({ kind: 'heal' });
  run.advanceTo(run.nowMicros + 60 * unit);
  const canRead = hasService || failure === 'region-cut-off';
  const isLost =
    canRead &&
    saved().some(({ operation: { key } }) => {
      const read = insist('c1', { kind: 'get', key });
      return read !== null && misses(read);
    });
  return { service: !hasService, 'no-loss': isLost, 'fresh-reads': isStale };
};

describe.each(DESIGN_PROTOCOLS)('a random design of %s', (id) => {
  it.each(designSeeds(3))(
    'solves no impossible problem, and keeps what it met under random faults (%i)',
    async (seed) => {
      const protocol = await loadProtocol(id);
      const design = drawDesign(id, 1_000 + seed);
      const requirements = [...GENERAL, ...IMPOSSIBLE.flatMap((each) => each.requirements)];
      const { verdicts } = await judgeDesign(
        protocol,
        { title: '', users: USERS, requirements },
        design,
      );
      const met = requirements.filter((_, index) => verdicts[index].isMet);
      for (const problem of IMPOSSIBLE)
        expect(
          problem.requirements.every((each) => met.includes(each)),
          JSON.stringify(design),
        ).toBe(false);

      const built = buildDesign(protocol, { users: USERS }, design);
      const broken = COVERED_FAILURES.flatMap((failure) => {
        const claimed = GENERAL.filter(
          (each) => met.includes(each) && each.failures[0] === failure,
        );
        return Array.from({ length: claimed.length > 0 ? TRIALS : 0 }, (_, trial) => {
          const breaks = breakAtRandom(protocol, built, failure, seed * TRIALS + trial);
          return claimed.flatMap(({ kind }) =>
            breaks[kind] ? `${kind}, ${failure}, trial ${trial}` : [],
          );
        }).flat();
      });
      expect(broken, JSON.stringify(design)).toEqual([]);
    },
  );
});
