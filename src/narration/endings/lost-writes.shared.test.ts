import { expect } from 'vitest';
import { lostWritesOf } from '../../check/durability/run-lost-writes.ts';
import { freePlayOf } from '../../protocols/free-play.ts';
import { randomSearch } from '../../protocols/testing/every-folder/random-search.ts';
import type { SharedTests } from '../../protocols/testing/every-folder/shared-runs.ts';
import { isServerId } from '../../sim/data/identifiers.ts';
import { draw, pick, streamKey } from '../../sim/data/random.ts';
import { Run } from '../../sim/run/run.ts';
import { tagMisleadingReplies } from '../clients/reply-tags.ts';
import { loadNarrator } from '../episodes/load-narrator.ts';
import { clusterViewOfLookahead, lookaheadOf } from '../lookahead/lookahead.ts';
import { runToCompletion } from '../lookahead/task.ts';
import { isRequestLostOrDiscarded, judgeRequestResult } from '../model/result.ts';
import { requestFatesOf } from './fates.ts';
import { describeWritesWithSameResult } from './recap.ts';
import { requestResultsOf } from './result-history.ts';
import { toRequestResultRow } from './rows.ts';

const ACTIONS_PER_WALK = 10;
const START_MICROS = 1_000_000;
const WAITS_MICROS = [30_000, 200_000, 600_000];

const drawAction = ({ protocol, world }, choose, step) => {
  const servers = world.nodeIds.filter(isServerId);
  const leaders = servers.filter((id) => protocol.describeNode(world.node(id).state).leads);
  const node = choose(leaders.length > 0 ? choose([leaders, leaders, servers]) : servers);
  const kind = step === 0 ? 'network' : choose(['put', 'put', 'put', 'get', 'server', 'network']);
  if (kind === 'server')
    return { kind: world.node(node).status === 'down' ? 'restart' : 'kill', node };
  if (kind === 'network')
    return world.cutLinks().length > 0
      ? { kind: 'heal' }
      : { kind: 'partition', groups: [[node], servers.filter((id) => id !== node)] };
  return {
    kind: 'operation',
    client: choose(world.nodeIds.filter((id) => !isServerId(id))),
    to: node,
    operation: { kind, key: 'x', ...(kind === 'put' && { value: `v${step}` }) },
  };
};

export const appliesTo = (protocol) =>
  protocol.rules.length > 0 &&
  ['put', 'get'].every((kind) => protocol.operations.includes(kind)) &&
  protocol.readsReturn !== 'beliefs' &&
  freePlayOf(protocol).scenario.clients.length > 0;

export const tests: SharedTests = async (protocol) => {
  const { phases } = await loadNarrator(protocol);

  /** Checks the cards, rows and sentences at a run's position, and those of a lookahead of it. Returns the number of lost writes. */
  const checkWords = (run, foreseen = []) => {
    const { ids, verdict } = lostWritesOf(run);
    const tags = tagMisleadingReplies(run, phases, run.operations);
    const shown = [...requestResultsOf(run, phases).values()].map(({ fate }) => fate);
    for (const fate of [...shown, ...foreseen].filter(({ request }) => ids.includes(request.id))) {
      expect(
        toRequestResultRow(protocol, fate, () => false).tone,
        `${fate.text} ${verdict.sentence}`,
      ).not.toBe('good');
      if (judgeRequestResult(fate.result).status === 'inconsistent') continue;
      expect(isRequestLostOrDiscarded(fate.result), `${fate.text} ${verdict.sentence}`).toBe(true);
      expect(tags.get(fate.request.id)?.label).toMatch(/lost|discarded|reversed/);
      expect(describeWritesWithSameResult([fate])).not.toMatch(/is kept|overwritten/);
    }
    // The verdict goes by values, so it lets a lost write pass if a rival may have replaced it.
    const hasRival = ({ id, invokedByEvent }) =>
      run.operations.some(
        (other) =>
          other.id !== id &&
          other.operation.kind !== 'get' &&
          (other.outcome !== 'ok' || other.completedByEvent > invokedByEvent),
      );
    for (const { request, text } of shown)
      if (tags.get(request.id)?.kind === 'lost' && !hasRival(request))
        expect(verdict.kind, text).not.toBe('holds');
    return ids.length;
  };

  /** Checks every counterexample, and returns the rules without which a write can be lost. */
  const checkCounterexamples = () =>
    protocol.ruleScenarios().flatMap(({ rule, scenario }) => {
      const run = Run.start(protocol, { ...scenario, rulesOff: [rule] });
      run.advanceTo(scenario.untilMicros);
      return checkWords(run) > 0 || rule.endsWith('/majority') ? rule : [];
    });

  randomSearch('calls a write lost wherever the Durability verdict does', { count: 4 }, (seeds) => {
    const found = checkCounterexamples();
    const rules = found.length > 0 ? found : protocol.rules.map(({ id }) => id);
    const majority = rules.find((id) => id.endsWith('/majority'));
    for (const seed of seeds) {
      let draws = 0;
      const choose = (items) => pick(draw(streamKey(seed, protocol.id), draws++), items);
      const run = Run.start(protocol, {
        ...freePlayOf(protocol).scenario,
        seed,
        rulesOff: [(seed % 2 === 1 && majority) || choose(rules)],
        rulesOffFromMicros: START_MICROS,
      });
      run.advanceTo(START_MICROS);
      for (let step = 0; step < ACTIONS_PER_WALK; step++) {
        run.intervene(drawAction(run, choose, step));
        const lookahead = runToCompletion(lookaheadOf(run, run.eventCount, choose(WAITS_MICROS)));
        lookahead.world.advanceTo(lookahead.untilMicros);
        const foreseen = requestFatesOf(protocol, phases, clusterViewOfLookahead(lookahead, []));
        run.advanceTo(lookahead.untilMicros);
        checkWords(run, foreseen);
      }
    }
  });
};
