import { formatCount, formatList } from '../../kit/presentation/words.ts';
import { storedCopiesOf } from '../../narration/cluster.ts';
import type { NarrationStop, Narrator } from '../../narration/index.ts';
import { harmOfClaim, harmSeverityOf } from '../../narration/results.ts';
import {
  changeSetup,
  describedSettingsOf,
  isSetupChangeValid,
  readReplayableActions,
  replayActionsByRole,
  type ScenarioChanges,
  scenarioWithoutActions,
  settingDifferencesOf,
  setupVariantsOf,
  validClusterSizesOf,
} from '../../narration/setup.ts';
import { summariseRunByEnding } from '../../narration/text.ts';
import { freePlayOf, isFreePlay } from '../../protocols/free-play.ts';
import { keysOf } from '../../sim/clients/operation.ts';
import { type Micros, seconds } from '../../sim/data/time.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import type { ParameterValue } from '../../sim/protocol/protocol-setup.ts';
import type { Tables } from '../../sim/protocol/tables.ts';
import type { Run } from '../../sim/run/run.ts';
import { ScenarioError } from '../../sim/scenario/errors.ts';
import { defaultLinkSettings, type Scenario } from '../../sim/scenario/scenario.ts';
import { parametersOf, serverIds } from '../../sim/world/nodes.ts';
import type { AlternativeSetup, ResultToExplain } from './explanation.ts';
import { createGuaranteeTest } from './guarantees.ts';
import { badClaimsOf } from './results.ts';
import { findEndingOf, playActions, type WhyReplayTrial } from './trial.ts';

/** Other modes are tried until this many alternatives are known. */
const ENOUGH_ALTERNATIVES = 2;
/** Carrying an action to another setup costs a lookahead. */
const MAX_CARRIED_STEPS = 12;
const MAX_PAIRS = 60;
const LINK_FAULTS = ['loss', 'duplication', 'reordering'];
/** Tolerating one more Byzantine server takes this many more. */
const MAX_ADDED_SERVERS = 3;
const SERVER_FAULTS = ['kill', 'pause', 'betray'];
const REQUEST_GAP_MICROS = seconds(1);
const SEED_OFFSETS = [0, 1, 2];

interface Candidate extends Pick<AlternativeSetup, 'kind' | 'own' | 'other'> {
  readonly ids: readonly string[];
  readonly changes: ScenarioChanges;
}

interface ExplainedRun {
  readonly result: ResultToExplain;
  /** The run with only the faults that the result needs, and with all of them. */
  readonly scenario: Scenario;
  readonly full: Scenario;
}

const isSharded = (run: Run | null): boolean => {
  if (run === null) return false;
  const keys = run.operations.flatMap(({ operation }) => keysOf(operation));
  return serverIds(run.scenario).some((id) => {
    const { ownsKey } = storedCopiesOf(run.protocol, run.world.node(id).state);
    return keys.some((key) => ownsKey?.(key) === false);
  });
};

/** More servers can outvote faulty ones. Where keys are sharded, they would only move the keys elsewhere. */
const largerClustersOf = (protocol: Protocol, scenario: Scenario) => {
  const hasFaultyServer = scenario.script.some(({ intervention }) =>
    SERVER_FAULTS.includes(intervention.kind),
  );
  return (
    hasFaultyServer && !isSharded(playActions(protocol, scenario))
      ? validClusterSizesOf(protocol, scenario)
      : []
  )
    .filter((nodes) => nodes > scenario.nodes && nodes <= scenario.nodes + MAX_ADDED_SERVERS)
    .map((nodes) => ({ id: 'nodes', phrase: formatCount(nodes, 'server'), changes: { nodes } }));
};

/** Puts time between the requests of a run without faults. Returns null if it has faults, or no requests are close. */
const spaceRequests = (scenario: Scenario): Scenario | null => {
  const { rulesOff = [], script, untilMicros } = scenario;
  const hasRace = script.some(
    ({ atMicros }, index) =>
      (script[index + 1]?.atMicros ?? Infinity) - atMicros < REQUEST_GAP_MICROS,
  );
  if (
    !hasRace ||
    rulesOff.length > 0 ||
    script.length > MAX_CARRIED_STEPS ||
    script.some(({ intervention }) => intervention.kind !== 'operation')
  )
    return null;
  return {
    ...scenario,
    script: script.map((entry, index) => ({
      ...entry,
      atMicros: entry.atMicros + index * REQUEST_GAP_MICROS,
    })),
    untilMicros: untilMicros + script.length * REQUEST_GAP_MICROS,
  };
};

const gravityOfEnding = (stop: NarrationStop | undefined): number =>
  Math.max(
    0,
    ...(stop?.ending?.allClaims ?? []).map((claim) => harmSeverityOf(harmOfClaim(claim))),
  );

/** Lists the settings that differ from their defaults, then all such parameters together, then larger clusters and the other modes. */
const candidatesOf = (protocol: Protocol, scenario: Scenario): readonly Candidate[] => {
  const usual = isFreePlay(scenario)
    ? freePlayOf(protocol).scenario
    : { ...scenario, parameters: {}, network: {} };
  const slowestOf = ({ network }: Scenario): Micros =>
    ({ ...defaultLinkSettings, ...network }).latencyMicros[1];
  // A latency near the usual one only decides races.
  const isSlow = slowestOf(scenario) > 2 * slowestOf(usual);
  const settings = settingDifferencesOf(protocol, scenario, usual).filter(
    ({ id, kind }) =>
      kind === 'parameter' ||
      kind === 'size' ||
      (kind === 'timeouts' && isFreePlay(scenario)) ||
      LINK_FAULTS.includes(id) ||
      (id === 'latencyMicros' && isSlow),
  );
  const restoring = (some: typeof settings, changes: ScenarioChanges): Candidate => ({
    kind: 'setting',
    ids: some.map(({ id }) => id),
    own: formatList(some.map(({ phrase }) => phrase)),
    other: formatList(some.map(({ basePhrase }) => basePhrase)),
    changes,
  });
  const changed = settings.filter(({ kind }) => kind === 'parameter');
  const isChanged = (name: string): boolean => changed.some(({ id }) => id === name);
  const parameters = Object.fromEntries([
    ...Object.entries<ParameterValue>(scenario.parameters ?? {}).filter(
      ([name]) => !isChanged(name),
    ),
    ...Object.entries<ParameterValue>(usual.parameters ?? {}).filter(([name]) => isChanged(name)),
  ]);
  const own = new Map(
    describedSettingsOf(protocol, scenario).map(({ id, phrase }) => [id, phrase]),
  );
  return [
    ...settings.map((each) => restoring([each], each.revert)),
    ...(changed.length > 1 ? [restoring(changed, { parameters })] : []),
    // The remedy for a rule that is off is the rule, and for a change the original.
    ...(scenario.rulesOff?.length || scenario.changes
      ? []
      : [...largerClustersOf(protocol, scenario), ...setupVariantsOf(protocol, scenario)]
    ).map(
      ({ changes, id, phrase }): Candidate => ({
        kind: 'mode',
        ids: [id],
        own: own.get(id) ?? '',
        other: phrase,
        changes,
      }),
    ),
  ].filter(({ changes }) => isSetupChangeValid(protocol, scenario, changes));
};

/** Lists the ways to change two modes together, as fresh reads may need both a write quorum and a read quorum. */
const pairsOf = (protocol: Protocol, scenario: Scenario): readonly Candidate[] => {
  const own = new Map(
    describedSettingsOf(protocol, scenario).map(({ id, phrase }) => [id, phrase]),
  );
  // Fewer copies would avoid a conflict only by giving up replication.
  const lowersNumber = ({ changes }: Candidate): boolean => {
    const changed = parametersOf(protocol, { ...scenario, ...changes });
    return Object.entries(parametersOf(protocol, scenario)).some(
      ([name, value]) => typeof value === 'number' && Number(changed[name]) < value,
    );
  };
  const pairs = setupVariantsOf(protocol, scenario).flatMap((first) =>
    setupVariantsOf(protocol, changeSetup(protocol, scenario, first.changes))
      .filter(({ id }) => id > first.id)
      .map(
        (second): Candidate => ({
          kind: 'mode',
          ids: [first.id, second.id],
          own: formatList([first, second].flatMap(({ id }) => own.get(id) ?? [])),
          other: formatList([first.phrase, second.phrase]),
          changes: { ...first.changes, ...second.changes },
        }),
      ),
  );
  return pairs.filter((pair) => !lowersNumber(pair));
};

/** Returns a function that takes a scenario's actions at the same phases and roles of another setup, if all have a counterpart. */
const createCarrier = (protocol: Protocol, scenario: Scenario) => {
  const run = scenario.script.length > MAX_CARRIED_STEPS ? null : playActions(protocol, scenario);
  const actions = run && readReplayableActions(run);
  return (changes: ScenarioChanges): Scenario | null => {
    if (actions === null) return null;
    const setup = changeSetup(protocol, scenarioWithoutActions(scenario), changes);
    try {
      const { gaps, run: carried } = replayActionsByRole(
        protocol,
        { ...setup, untilMicros: freePlayOf(protocol).scenario.untilMicros },
        actions,
      );
      if (gaps.some(({ kind }) => kind === 'omitted')) return null;
      const laterMicros = Math.max(0, carried.nowMicros - (scenario.script.at(-1)?.atMicros ?? 0));
      return { ...carried.scenario, untilMicros: scenario.untilMicros + laterMicros };
    } catch (error) {
      if (error instanceof ScenarioError) return null;
      throw error;
    }
  };
};

/**
 * Finds the setups in which a scenario does not have its result. A setup that only moves a race does not count, so
 * the result must stay away under other seeds, and both at the script's times and at the same phases.
 *
 * @param attempt replays a scenario to its end, or returns null once the budget is spent
 */
export const findAlternatives = (
  protocol: Protocol,
  narrator: Narrator,
  tables: Tables | undefined,
  { full, result, scenario }: ExplainedRun,
  attempt: (scenario: Scenario) => WhyReplayTrial | null,
): readonly AlternativeSetup[] => {
  const carry = createCarrier(protocol, scenario);
  const findAvoidingRun = (changes: ScenarioChanges): Scenario | undefined => {
    const timed = changeSetup(protocol, scenario, changes);
    const faithful: Scenario[] = [];
    const avoids = (each: Scenario): boolean => {
      const trial = attempt(each);
      if (trial?.isFaithful && each.seed === scenario.seed) faithful.push(each);
      return trial?.occurrence === null;
    };
    const isWhole = timed.script.length === scenario.script.length;
    if (
      isWhole &&
      !SEED_OFFSETS.every((offset) => avoids({ ...timed, seed: (timed.seed + offset) >>> 0 }))
    )
      return undefined;
    const carried = carry(changes);
    return carried === null || avoids(carried)
      ? faithful.at(isFreePlay(scenario) ? -1 : 0)
      : undefined;
  };
  const original = findEndingOf(protocol, narrator, scenario);
  const isAboutProgress =
    result.kind === 'blocked' || (result.kind === 'ending' && !result.id.startsWith('damage'));
  const needsAll = full.script.length === scenario.script.length;
  const carryFull = needsAll ? () => null : createCarrier(protocol, full);
  // Waiting is a fair price for a property that would be violated.
  const gravest = Math.max(
    gravityOfEnding(needsAll ? original : findEndingOf(protocol, narrator, full)),
    harmSeverityOf(result.kind === 'violation' ? 'blocked' : null),
  );
  const endsWorse = (each: Scenario | null | undefined): boolean =>
    gravityOfEnding(each ? findEndingOf(protocol, narrator, each) : undefined) > gravest;
  const quoteOther = (ending: NarrationStop | undefined): string | null =>
    ending && original ? summariseRunByEnding(ending, [original], 1) : null;
  const isSafe = createGuaranteeTest(protocol, tables, scenario, result, original);
  const found: AlternativeSetup[] = [];
  const spaced = original && spaceRequests(scenario);
  if (
    spaced &&
    isSafe(spaced) &&
    SEED_OFFSETS.every(
      (offset) => attempt({ ...spaced, seed: (spaced.seed + offset) >>> 0 })?.occurrence === null,
    ) &&
    !endsWorse(spaced)
  )
    found.push({
      kind: 'setting',
      own: 'requests that race with each other',
      other: 'a second between requests',
      ending: quoteOther(findEndingOf(protocol, narrator, spaced)),
      runs: [scenario, spaced],
    });
  const settled = new Set<string>();
  function* listCandidates(): Generator<Candidate> {
    yield* candidatesOf(protocol, scenario);
    if (found.length > 0 || isAboutProgress || !original) return;
    if (scenario.rulesOff?.length || scenario.changes) return;
    // A guarantee takes one plain replay to check, and rules out most pairs.
    for (const pair of pairsOf(protocol, scenario).slice(0, MAX_PAIRS))
      if (found.length === 0 && isSafe(changeSetup(protocol, scenario, pair.changes))) yield pair;
  }
  for (const { changes, ids, ...words } of listCandidates()) {
    if (words.kind === 'mode' && found.length >= ENOUGH_ALTERNATIVES) break;
    const other = ids.some((id) => settled.has(id)) ? undefined : findAvoidingRun(changes);
    if (other === undefined || !isSafe(other)) continue;
    const ending = findEndingOf(protocol, narrator, other);
    // Waiting is a fair price for safety, but no remedy for a lack of progress.
    const isNoBetter = badClaimsOf(ending).some(
      ({ claim, harm }) =>
        harm === 'damage' ||
        (isAboutProgress && claim.request !== undefined && harm !== 'divergence'),
    );
    if (gravityOfEnding(ending) > gravest || (words.kind === 'mode' && isNoBetter)) continue;
    // The user will try the change in the whole run, with the faults that this result did not need.
    if (full !== scenario) {
      const trial = attempt(changeSetup(protocol, full, changes));
      if (trial?.occurrence !== null) continue;
      if (endsWorse(trial?.scenario) || endsWorse(carryFull(changes))) continue;
    }
    for (const id of ids) settled.add(id);
    found.push({
      ...words,
      ending: quoteOther(ending),
      runs: [scenario, other],
    });
  }
  return found;
};
