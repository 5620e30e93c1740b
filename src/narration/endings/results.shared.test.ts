import { expect, it } from 'vitest';
import { freePlayOf } from '../../protocols/free-play.ts';
import { regressionSeedsOf } from '../../protocols/testing/every-folder/conformance-of.ts';
import { randomSearch } from '../../protocols/testing/every-folder/random-search.ts';
import type { SharedTests } from '../../protocols/testing/every-folder/shared-runs.ts';
import { isServerId } from '../../sim/data/identifiers.ts';
import { draw, pick, streamKey } from '../../sim/data/random.ts';
import { withoutUnsavedSteps } from '../../sim/protocol/unsaved-steps.ts';
import { Run } from '../../sim/run/run.ts';
import { storedCopiesOf } from '../cluster/copies.ts';
import { namedOperationsOf, operationForButton } from '../cluster/named-operations.ts';
import { loadNarrator } from '../episodes/load-narrator.ts';
import { hasTakenEffect } from '../model/result.ts';
import { setupVariantsOf } from '../setup/modes.ts';
import { changeSetup, isSetupChangeValid } from '../setup/setup.ts';
import { requestResultsOf } from './result-history.ts';

const ACTIONS_PER_WALK = 12;
const WAITS_MICROS = [3_000, 12_000, 25_000, 60_000, 400_000];
/** Operations that store any text, so that a unique value can be traced through the states. */
const TRACED = ['put', 'insert', 'propose', 'broadcast(value)', 'transaction'];

/** Whether any of some strings occurs anywhere in a raw state. */
const mentions = (data, texts, seen = new Set()) => {
  if (typeof data === 'string') return texts.some((text) => data.includes(text));
  if (typeof data !== 'object' || data === null || seen.has(data)) return false;
  seen.add(data);
  const parts = data[Symbol.iterator]
    ? [...data]
    : (data.slice?.(0) ??
      (typeof data.after === 'function' ? data.after(data.base) : Object.values(data)));
  return parts.some((part) => mentions(part, texts, seen));
};

const withValue = (operation, value) =>
  operation.writes
    ? { ...operation, writes: operation.writes.map(({ key }) => ({ key, value })) }
    : { ...operation, value };

/** Lists the rules that a result breaks. */
const findFaults = ({ operations, protocol, world }, { request, result }) => {
  const { effect, holders, missing, reply } = result;
  const all = holders ? [...holders.running, ...holders.crashed] : [];
  const { value } = request.operation.writes?.[0] ?? request.operation;
  const isTraced =
    holders !== null && TRACED.includes(request.operation.kind) && /^v\d+$/.test(value);
  const isDown = (id) => world.node(id).status === 'down';
  const appliers = world.nodeIds.filter(
    (id) =>
      isTraced &&
      isServerId(id) &&
      !isDown(id) &&
      storedCopiesOf(protocol, world.node(id).state).copies.some(
        (copy) => copy.value === value && copy.state === 'applied',
      ),
  );
  const isLatest = operations.every(
    (each) =>
      each.id === request.id ||
      each.operation.kind === 'get' ||
      (each.outcome === 'ok' && each.completedByEvent < request.invokedByEvent),
  );
  const rules = {
    'holders are sorted by status':
      !holders || (holders.crashed.every(isDown) && !holders.running.some(isDown)),
    'a holder has the value in its state':
      !isTraced ||
      !isLatest ||
      all.every((id) =>
        mentions(withoutUnsavedSteps(world.node(id)).state.context, [value, request.id]),
      ),
    'a server that has applied it is a holder': appliers.every((id) => all.includes(id)),
    'a holder does not miss it': missing.every((id) => !all.includes(id)),
    'a refused request is applied nowhere': effect !== 'refused' || appliers.length === 0,
    'an applied and acknowledged request is not pending':
      effect !== 'pending' || reply !== 'ok' || appliers.length === 0,
    'a write that is done has a holder': effect !== 'done' || holders === null || all.length > 0,
    'only another request supersedes it': effect !== 'superseded' || operations.length > 1,
    'nothing is lost without a fault':
      effect !== 'lost' ||
      world.scenario.script.some(({ intervention }) => intervention.kind !== 'operation') ||
      world.scenario.network?.loss > 0,
    'a request that failed has no effect': reply !== 'fail' || !hasTakenEffect(result),
  };
  return Object.keys(rules).filter((rule) => !rules[rule]);
};

export const appliesTo = (protocol) =>
  namedOperationsOf(protocol).length > 0 && freePlayOf(protocol).scenario.clients.length > 0;

export const tests: SharedTests = async (protocol) => {
  const { phases } = await loadNarrator(protocol);
  const { scenario: usual } = freePlayOf(protocol);
  const named = namedOperationsOf(protocol);

  const drawAction = (run, choose, step) => {
    const { world } = run;
    const node = choose(world.nodeIds.filter(isServerId));
    const kind = step === 0 ? 'request' : choose(['request', 'request', 'server', 'network']);
    if (kind === 'server')
      return { kind: world.node(node).status === 'down' ? 'restart' : 'kill', node };
    if (kind === 'network')
      return world.cutLinks().length > 0
        ? { kind: 'heal' }
        : { kind: 'partition', groups: [[node]] };
    const tool = choose([named[0], ...named]);
    const operation = operationForButton(run, tool, node);
    const isTraced = TRACED.includes(tool.kind) && tool.value === undefined;
    return {
      kind: 'operation',
      client: choose(world.nodeIds.filter((id) => !isServerId(id))),
      to: node,
      operation: isTraced ? withValue(operation, `v${100 + step}`) : operation,
    };
  };

  const checkWalk = (seed) => {
    let draws = 0;
    const choose = (items) => pick(draw(streamKey(seed, protocol.id), draws++), items);
    const mode = changeSetup(
      protocol,
      { ...usual, seed },
      choose([{ changes: {} }, ...setupVariantsOf(protocol, usual)]).changes,
    );
    const size = { nodes: usual.nodes + choose([0, 0, 1, 2]) };
    const run = Run.start(
      protocol,
      isSetupChangeValid(protocol, mode, size) ? changeSetup(protocol, mode, size) : mode,
      { monitors: false },
    );
    run.advanceTo(1_000_000);
    for (let step = 0; step < ACTIONS_PER_WALK; step++) {
      run.intervene(drawAction(run, choose, step));
      for (const waitMicros of [choose(WAITS_MICROS), choose(WAITS_MICROS)]) {
        run.advanceTo(run.nowMicros + waitMicros);
        for (const { fate } of requestResultsOf(run, phases).values())
          expect(
            findFaults(run, fate).join(),
            `Walk ${seed}: ${fate.text} ${JSON.stringify([fate.result, run.scenario.parameters])}`,
          ).toBe('');
      }
    }
  };

  it.each(regressionSeedsOf(protocol, 'results'))('states true results in walk %i', checkWalk);

  randomSearch(
    'states effects and holders that agree with the servers’ states',
    { count: 3, regressions: regressionSeedsOf(protocol, 'holders') },
    (seeds) => {
      for (const seed of seeds) checkWalk(seed);
    },
  );
};
