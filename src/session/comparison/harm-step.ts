import { judgeRun } from '../../check/run/judge-run.ts';
import { BUDGET_STEPS, type DescribedViolation } from '../../hunt/safeguards/harm.ts';
import { nodeDescriptionOf, usualMessageDelayOf } from '../../narration/cluster.ts';
import type { NarrationStop } from '../../narration/index.ts';
import { describeMissingQuorum } from '../../narration/rules.ts';
import { joinClaimsIntoCaption } from '../../narration/text.ts';
import { type MarkedViolation, violationToMarkAt } from '../../narration/violations.ts';
import type { OperationRecord } from '../../sim/clients/operation.ts';
import { operationsAfter } from '../../sim/clients/operations-log.ts';
import { isServerId, type NodeId } from '../../sim/data/identifiers.ts';
import type { Micros } from '../../sim/data/time.ts';
import { withoutAssumption } from '../../sim/protocol/assumptions.ts';
import type { Run } from '../../sim/run/run.ts';
import { tokensOf } from '../../text/name-tokens.ts';
import { propertyNameOf } from '../verdicts/criteria.ts';
import { prefixEndingWithTime } from './last-stop.ts';
import { type RunsWithAndWithoutRule, readRunAtTime } from './record-run.ts';
import type { ComparedRunStop } from './steps.ts';

/**
 * How long, in message delays, the last step waits after a violation for the clients' replies. It waits only if the
 * violation is still visible by then.
 */
const REPLY_DELAYS = 4;
const MAX_CLAIMS = 2;
/**
 * The maximum length of an ending's caption with two claims (its sentences about results). If it would be longer, the
 * second is left out.
 */
const MAX_ENDING_CHARACTERS = 190;

/** Returns the label that the stage shows for a property's violation at a run's current moment, if there is one. */
export const violationCalloutOf = (run: Run, property: string): MarkedViolation | undefined => {
  const marked = violationToMarkAt(run, { property });
  return marked?.id === property ? marked : undefined;
};

/**
 * Returns the first time at which to show a violation, before anything repairs it. If the violating step sent a reply
 * to a client, this is when that reply arrives.
 */
const firstMicrosOf = (run: Run, harm: DescribedViolation): Micros => {
  const arrivals = (run.records.at(harm.atEvent ?? 0)?.sent ?? []).flatMap(
    ({ arrivesAtMicros, to }) => (isServerId(to) ? [] : (arrivesAtMicros ?? [])),
  );
  return Math.min(run.nowMicros, Math.max(harm.atMicros + 1, ...arrivals));
};

/**
 * Returns the best time at which to show a violation: after the replies that follow it, provided that its evidence is
 * unchanged by then.
 */
export const bestTimeToShowViolation = (run: Run, harm: DescribedViolation): Micros => {
  const firstMicros = firstMicrosOf(run, harm);
  const limitMicros = harm.atMicros + REPLY_DELAYS * usualMessageDelayOf(run.scenario);
  const replies = run.operations
    .flatMap(({ completedAtMicros }) => completedAtMicros ?? [])
    .filter((micros) => micros <= limitMicros);
  const evidenceAt = (micros: Micros): string =>
    readRunAtTime(run, micros, () => JSON.stringify(violationCalloutOf(run, harm.id)?.evidence));
  const lateMicros = Math.max(firstMicros, ...replies);
  return lateMicros > firstMicros && evidenceAt(lateMicros) === evidenceAt(firstMicros)
    ? lateMicros
    : firstMicros;
};

const requestsOf = ({ eventCount, operations }: Run): readonly OperationRecord[] =>
  operationsAfter(operations, eventCount);

/**
 * Returns the last request that succeeds only in the run without the rule. Its client's card would make that run look
 * better than the correct one.
 */
const findFlattered = ([real, altered]: RunsWithAndWithoutRule): OperationRecord | undefined =>
  requestsOf(altered).findLast(
    ({ id, outcome }) =>
      outcome === 'ok' && real.operations.some((each) => each.id === id && each.outcome !== 'ok'),
  );

const hasAllWords = (text: string, phrase: string): boolean => {
  const words = new Set(tokensOf(text.toLowerCase()));
  return tokensOf(phrase.toLowerCase()).every((word) => words.has(word));
};

const tellHarm = (
  harm: DescribedViolation,
  callout?: MarkedViolation,
  flattered?: OperationRecord,
): string => {
  const sentence = withoutAssumption(harm.sentence);
  // A consistency checker's sentence already describes what the clients saw, so it needs no label.
  if (!callout?.isWorded || (harm.kind === 'history' && harm.id !== 'no-lost-writes'))
    return sentence;
  const { evidence, label } = callout;
  if (harm.kind === 'always' && flattered?.operation.kind === 'put') {
    const { key, value } = flattered.operation;
    if (evidence?.every(({ node }) => isServerId(node)))
      return `${label}, yet ${flattered.client} is told that ${key}=${value} is saved.`;
  }
  return hasAllWords(sentence, label) ? sentence : `${label}. ${sentence}`;
};

const roleOf = ({ protocol, world }: Run, node: NodeId): string | null => {
  const { state, status } = world.node(node);
  return status === 'up' ? nodeDescriptionOf(protocol, state).role : null;
};

/**
 * If the violation is that two servers have the same role, says which of them has that role in the run with the rule.
 * Both runs must be at the time of the violation.
 */
const tellRivals = (
  [real, altered]: RunsWithAndWithoutRule,
  callout?: MarkedViolation,
): string | undefined => {
  const evidence = callout?.evidence ?? [];
  const rivals = [...new Set(evidence.map(({ node }) => node))];
  const isServer = (node: NodeId): boolean => isServerId(node) && real.world.nodeIds.includes(node);
  if (rivals.length !== 2 || !rivals.every(isServer)) return undefined;
  const [role, otherRole] = rivals.map((node) => roleOf(altered, node));
  const others = rivals.filter((node) => roleOf(real, node) !== role);
  const isAboutData = evidence.some(({ place }) => place !== undefined);
  if (isAboutData || !role || role !== otherRole || others.length === 0) return undefined;
  const holder = rivals.find((node) => !others.includes(node));
  const who = holder ? `only ${holder}` : `neither ${rivals.join(' nor ')}`;
  const [wait] = others.flatMap((node) => describeMissingQuorum(real, node) ?? []);
  return [`At the same moment, ${who} has the role “${role}”.`, wait ?? []].flat().join(' ');
};

/**
 * Quotes what the ending of the run with the rule says about the request that is harmed without the rule, or else about
 * the latest requests.
 */
const tellEnding = ({ ending }: NarrationStop, harmed?: OperationRecord): string => {
  const { allClaims = [], claims = [] } = ending ?? {};
  const own = allClaims.filter(({ request }) => harmed && request?.id === harmed.id);
  // Prefer claims about requests. Beside a violation, a claim about the cluster, such as “The logs have diverged”,
  // would sound like another violation.
  const fates = claims.filter(({ request }) => harmed && request);
  const isWaiting = own.some(({ request }) => request?.outcome === 'open');
  const reasons = claims.filter(({ request }) => isWaiting && !request);
  const chosen = [[...own, ...reasons], fates].find(({ length }) => length > 0) ?? claims;
  const text = joinClaimsIntoCaption(chosen.slice(0, MAX_CLAIMS));
  return text.length > MAX_ENDING_CHARACTERS ? joinClaimsIntoCaption(chosen.slice(0, 1)) : text;
};

const tellVerdict = (real: Run, harm: DescribedViolation): string => {
  const [verdict] = judgeRun(real, { properties: [harm.id], budgetSteps: BUDGET_STEPS });
  if (verdict?.status === 'violated') return `This run violates “${propertyNameOf(harm)}” too.`;
  return `“${propertyNameOf(harm)}” ${verdict?.holds ? 'holds' : 'is not violated'}.`;
};

/**
 * Returns a stop for the run with the rule at the time of the other run's violation, if it would violate the same
 * property later. That happens only because its story was cut short before a repair.
 */
const stopBeforeLapse = (
  real: Run,
  harm: DescribedViolation,
  atMicros: Micros,
): ComparedRunStop | undefined => {
  const [verdict] = judgeRun(real, { properties: [harm.id], budgetSteps: BUDGET_STEPS });
  return verdict?.status === 'violated' && (verdict.atMicros ?? 0) > atMicros
    ? { atMicros, text: `At the same moment, “${propertyNameOf(harm)}” is not violated.` }
    : undefined;
};

/**
 * The last moments of a comparison that ends with a violation. `harmMicros` is the time at which the violation is
 * shown.
 */
interface HarmMoment {
  readonly harmMicros: Micros;
  /** The ending of the run with the rule. `last` is that run's last stop. */
  readonly ending: NarrationStop | undefined;
  readonly last: ComparedRunStop;
}

/**
 * Returns the captions of a comparison's last step: what the run with the rule did, and the violation in the run
 * without it. Each caption ends with the property's name.
 */
export const captionViolationStep = (
  runs: RunsWithAndWithoutRule,
  harm: DescribedViolation,
  { ending, harmMicros, last }: HarmMoment,
): readonly [ComparedRunStop, ComparedRunStop] => {
  const [real, altered] = runs;
  const { nodes = [] } =
    altered.broken.find(({ monitor }) => monitor.id === harm.id)?.violation ?? {};
  const verdict = tellVerdict(real, harm);
  const isStory = altered.scenario.rulesOffFromMicros === undefined;
  const early = isStory ? stopBeforeLapse(real, harm, harmMicros) : undefined;
  return readRunAtTime(altered, harmMicros, () => {
    const callout = violationCalloutOf(altered, harm.id);
    const flattered = findFlattered(runs);
    const client = callout?.evidence?.findLast(({ node }) => !isServerId(node))?.node;
    const harmed = requestsOf(altered).findLast((each) => each.client === client) ?? flattered;
    const rivals = readRunAtTime(real, harmMicros, () => tellRivals(runs, callout));
    const atMicros = Math.max(last.atMicros, harmMicros);
    const text = ending
      ? prefixEndingWithTime(ending, last.atMicros, tellEnding(ending, harmed))
      : last.text;
    const kept = rivals ? { atMicros: harmMicros, text: rivals } : { ...last, atMicros, text };
    return [
      early ?? { ...kept, text: `${kept.text} ${verdict}`.trim() },
      {
        atMicros: harmMicros,
        text: `${tellHarm(harm, callout, flattered)} This violates “${propertyNameOf(harm)}”.`,
        subject: { nodes, keys: [], messages: [], property: harm.id },
      },
    ];
  });
};
