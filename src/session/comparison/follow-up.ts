import { formatList } from '../../kit/presentation/words.ts';
import {
  cachedTopologyLinks,
  clusterMembersOf,
  connectedComponents,
  currentLeader,
  cutLinksOf,
  nextDefaultRead,
  nextDefaultWrite,
  usualMessageDelayOf,
} from '../../narration/cluster.ts';
import { episodeOfLastActionAt, hasWorkload, nextFaultRepair } from '../../narration/index.ts';
import { timeoutScaleOf } from '../../narration/setup.ts';
import { runOptions } from '../../scenario/run-options.ts';
import { capitalised } from '../../scenario/wording.ts';
import { isRead } from '../../sim/clients/operation.ts';
import type { NodeId } from '../../sim/data/identifiers.ts';
import { type Micros, seconds } from '../../sim/data/time.ts';
import { Run } from '../../sim/run/run.ts';
import { unlessRefused } from '../../sim/scenario/errors.ts';
import type { Intervention, ScriptEntry } from '../../sim/scenario/intervention.ts';
import { describeMisledClient, findMisledClient } from './misled-clients.ts';
import type { RunsWithAndWithoutRule } from './record-run.ts';
import type { ComparisonStep } from './steps.ts';

/**
 * A follow-up to a comparison: further actions in both runs. A replay has shown that they harm a client in the run
 * without the rule, and only there.
 */
export interface FollowUpActions {
  /** The label of the button that takes the actions, such as `Heal the network`. */
  readonly label: string;
  readonly entries: readonly ScriptEntry[];
  /** The time of the first action. */
  readonly fromMicros: Micros;
  readonly step: ComparisonStep;
}

/**
 * One step of a plan: a kind of action, whose details are chosen from the run, or one of the user's own actions to
 * repeat.
 */
type Move = 'repair' | 'read' | 'write' | ScriptEntry;

const PLANS: readonly (readonly Move[])[] = [
  ['repair', 'read'],
  ['read'],
  ['write', 'read', 'repair'],
];
const MAX_REPAIRS = 3;
const MAX_TARGETS = 2;
const MAX_EVENTS = 20_000;
const MIN_POLL_MICROS: Micros = 1_000;
/** The longest virtual time to wait for one action's result. It is scaled if the scenario has longer timeouts. */
const MAX_WAIT_MICROS = seconds(3);

/** Advances both runs to a time. Returns false if either run would exceed `MAX_EVENTS`. */
const advanceBoth = (runs: RunsWithAndWithoutRule, atMicros: Micros): boolean =>
  runs.every((run) => {
    run.prolong(atMicros);
    return run.eventCount < MAX_EVENTS && run.advanceSome(atMicros, MAX_EVENTS - run.eventCount);
  });

const isWaiting = ({ operations }: Run): boolean =>
  operations.some(({ outcome }) => outcome === 'open');

/**
 * Advances both runs until no client is waiting and, after a repair, until that repair's ending. Returns false if
 * either run would exceed `MAX_EVENTS`.
 */
const settle = (runs: RunsWithAndWithoutRule, action?: Intervention): boolean => {
  const [{ nowMicros, protocol, scenario }] = runs;
  const limitMicros = nowMicros + MAX_WAIT_MICROS * timeoutScaleOf(protocol, scenario);
  const isRepair = action !== undefined && action.kind !== 'operation';
  const endings = isRepair
    ? runs.map((run) => episodeOfLastActionAt(run)?.stops.at(-1)?.atMicros ?? 0)
    : [];
  let atMicros = Math.min(limitMicros, Math.max(nowMicros, ...endings));
  do {
    atMicros += Math.max(MIN_POLL_MICROS, Math.ceil(usualMessageDelayOf(scenario)));
    if (!advanceBoth(runs, atMicros)) return false;
  } while (atMicros < limitMicros && runs.some(isWaiting));
  return true;
};

/** Replays both runs with further actions, up to a time, and lets them settle. */
const replay = (
  [real, altered]: RunsWithAndWithoutRule,
  atMicros: Micros,
  entries: readonly ScriptEntry[] = [],
): RunsWithAndWithoutRule | undefined => {
  const start = ({ protocol, scenario }: Run): Run => {
    const untilMicros = Math.max(scenario.untilMicros, atMicros);
    const script = [...scenario.script, ...entries];
    return Run.start(protocol, { ...scenario, script, untilMicros }, runOptions);
  };
  const runs = [start(real), start(altered)] as const;
  return advanceBoth(runs, atMicros) && settle(runs, entries.at(-1)?.intervention)
    ? runs
    : undefined;
};

/**
 * Lists the servers to send requests to: one on each side of a partition or, without one, the running servers with
 * those involved in the violation (`witnesses`) first.
 */
const listTargets = (run: Run, witnesses: readonly NodeId[]): readonly NodeId[] => {
  const { world } = run;
  const members = clusterMembersOf(world);
  const isRunning = (id: NodeId): boolean =>
    members.servers.includes(id) && world.node(id).status === 'up';
  const sides = connectedComponents(
    members,
    cutLinksOf(world, members),
    cachedTopologyLinks(run, members.servers),
  )
    .map(({ servers }) => servers.filter(isRunning))
    .flatMap((running) => currentLeader(run, running)?.id ?? running[0] ?? []);
  return sides.length > 1
    ? sides
    : [...new Set([...witnesses, ...members.servers])].filter(isRunning);
};

/** Yields a move's actions. Each is computed from the run's state after the previous ones have been applied. */
function* listActions(
  run: Run,
  move: Move,
  witnesses: readonly NodeId[],
): Generator<readonly Intervention[]> {
  if (typeof move === 'object') {
    yield [move.intervention];
    return;
  }
  if (move === 'repair') {
    for (let count = 0; count < MAX_REPAIRS; count++) {
      const repair = nextFaultRepair(run.world);
      if (repair) yield repair.actions;
    }
    return;
  }
  const { world } = run;
  for (const [index, to] of listTargets(run, witnesses).slice(0, MAX_TARGETS).entries()) {
    const near = clusterMembersOf(world).clients.filter(
      (id) => !world.isCut(id, to) && !world.isCut(to, id),
    );
    const client = near[index % near.length];
    const operation = (move === 'read' ? nextDefaultRead : nextDefaultWrite)(run);
    if (client && operation) yield [{ kind: 'operation', client, operation, to }];
  }
}

/**
 * Follows a plan until it harms a client, and returns its actions. Returns undefined if it harms none, or needs `limit`
 * actions or more.
 */
const tryPlan = (
  runs: RunsWithAndWithoutRule,
  plan: readonly Move[],
  witnesses: readonly NodeId[],
  limit: number,
): readonly ScriptEntry[] | undefined => {
  const entries: ScriptEntry[] = [];
  for (const move of plan)
    for (const actions of listActions(runs[1], move, witnesses)) {
      const atMicros = runs[0].nowMicros + 1;
      if (entries.length + actions.length >= limit || !advanceBoth(runs, atMicros))
        return undefined;
      for (const intervention of actions) {
        for (const run of runs) run.intervene(intervention);
        entries.push({ atMicros, intervention });
      }
      if (!advanceBoth(runs, atMicros) || !settle(runs, actions.at(-1))) return undefined;
      if (findMisledClient(runs)) return entries;
    }
  return undefined;
};

const verbOf = (action: Intervention): string => {
  if (action.kind !== 'operation') return action.kind;
  return isRead(action.operation.kind) ? 'read' : 'write';
};

const objectOf = (actions: readonly Intervention[]): string => {
  const nodes = actions.flatMap((action) => ('node' in action && action.node) || []);
  const targets = actions.flatMap((action) => (action.kind === 'operation' && action.to) || []);
  if (targets.length > 0) return `at ${formatList(targets)}`;
  if (nodes.length > 0) return nodes.length > MAX_TARGETS ? 'the servers' : formatList(nodes);
  return actions[0]?.kind === 'heal' ? 'the network' : 'messages';
};

const nameActions = (actions: readonly Intervention[]): string => {
  const verbs = [...new Set(actions.map(verbOf))];
  return capitalised(verbs.length > 1 ? formatList(verbs) : `${verbs[0]} ${objectOf(actions)}`);
};

/**
 * Replays both runs with further actions, as the page will. Returns the actions as a follow-up if they harm a client
 * only in the run without the rule.
 */
export const confirmFollowUp = (
  base: RunsWithAndWithoutRule,
  entries: readonly ScriptEntry[],
): FollowUpActions | undefined => {
  const [first, last] = [entries[0], entries.at(-1)];
  const runs = last && unlessRefused(() => replay(base, last.atMicros, entries));
  const victim = runs && findMisledClient(runs);
  if (!first || !runs || !victim) return undefined;
  const { property, request } = victim;
  const subject = { nodes: [request.client], keys: [], messages: [], sinceMicros: first.atMicros };
  const [kept, broken] = describeMisledClient(runs[0], victim);
  const atMicros = runs[0].nowMicros;
  return {
    label: nameActions(entries.map(({ intervention }) => intervention)),
    entries,
    fromMicros: first.atMicros,
    step: [
      { atMicros, text: kept, subject },
      { atMicros, text: broken, subject: { ...subject, property } },
    ],
  };
};

/** Whether a client can observe a violation, and any follow-up actions that are needed for that. */
interface Consequence {
  readonly reachesClient: boolean;
  readonly followUp?: FollowUpActions | undefined;
}

/**
 * Finds out whether a violation in a replicated store can harm a client. It first tries the user's `laterRequests`
 * followed by a repair. Otherwise it tries three fixed plans, and keeps the shortest that harms a client. The
 * protocol's narrator must be loaded.
 */
export const findFollowUpThatHarmsClient = (
  base: RunsWithAndWithoutRule,
  afterMicros: Micros,
  witnesses: readonly NodeId[],
  {
    laterRequests = [],
    mayWrite = true,
  }: { readonly laterRequests?: readonly ScriptEntry[]; readonly mayWrite?: boolean } = {},
): Consequence => {
  const [real] = base;
  const fromMicros = Math.max(afterMicros, ...real.scenario.script.map(({ atMicros }) => atMicros));
  const open = (): RunsWithAndWithoutRule | undefined =>
    unlessRefused(() => replay(base, fromMicros));
  const settled = hasWorkload(real) || nextDefaultRead(real) === null ? undefined : open();
  if (!settled || findMisledClient(settled)) return { reachesClient: settled !== undefined };
  // With no fault to repair, the first plan is the same as the second, so skip it.
  const plans = PLANS.slice(nextFaultRepair(settled[1].world) ? 0 : 1).filter(
    (plan) => mayWrite || !plan.includes('write'),
  );
  const attempt = (
    runs: RunsWithAndWithoutRule | undefined,
    plan: readonly Move[],
    limit: number,
  ): FollowUpActions | undefined => {
    // An action that suits one run may be impossible in the other.
    const entries = runs && unlessRefused(() => tryPlan(runs, plan, witnesses, limit));
    return entries && confirmFollowUp(base, entries);
  };
  const own =
    laterRequests.length > 0 &&
    attempt(open(), [...laterRequests, 'repair'], Number.POSITIVE_INFINITY);
  if (own) return { reachesClient: true, followUp: own };
  let followUp: FollowUpActions | undefined;
  for (const [index, plan] of plans.entries()) {
    const limit = followUp?.entries.length ?? Number.POSITIVE_INFINITY;
    if (limit === 1) break;
    followUp = attempt(index === 0 ? settled : open(), plan, limit) ?? followUp;
  }
  return { reachesClient: followUp !== undefined, followUp };
};
