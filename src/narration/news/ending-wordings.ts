import { formatServers } from '../../kit/presentation/words.ts';
import { formatUserWrite } from '../../protocols/families/stores/fates.ts';
import { isRead, type OperationKind, type OperationRecord } from '../../sim/clients/operation.ts';
import { isServerId, type NodeId } from '../../sim/data/identifiers.ts';
import { isSameValue } from '../../sim/data/same-value.ts';
import type { Copy } from '../../sim/protocol/copies.ts';
import type { Run } from '../../sim/run/run.ts';
import { copiesInFlight, holdingsOf, requestCopies } from '../cluster/copies.ts';
import { delayOf } from '../cluster/delay.ts';
import type { Claim } from '../model/claim.ts';
import { harmOf, rankClaims } from '../model/harm.ts';
import { hasHappened } from '../model/outcome.ts';
import type { Stop } from '../model/stop.ts';
import { outcomeLogOf, violationsOf } from '../outcomes/run-outcomes.ts';
import { shownEpisode } from '../stops/guide.ts';
import { findConflicts } from './conflicts.ts';
import { gravestClaimOf, gravityOfClaim } from './gravest-claim.ts';
import { type Topic, topicOf, type Wording } from './topics.ts';

/** The claims that say only that replicas differ. */
const DIFFERENCES: readonly string[] = ['differ', 'diverged', 'forked', 'in-conflict'];
/** The operations whose fate, once they are acknowledged, is how far they have spread. */
const UPDATES: readonly OperationKind[] = ['put', 'delete', 'append', 'add', 'insert', 'remove'];

/** Returns the conflicts that a report of damage tells in other words: those of decisions, and those between the logs of `named`. */
export const disagreementsIn = (run: Run, named: readonly NodeId[] = []): readonly Topic[] =>
  findConflicts(run).flatMap(({ position, sides = [], topic }) => {
    const { length } = sides.filter(({ nodes }) => nodes.some((id) => named.includes(id)));
    return position?.kind === 'decisions' || (position?.kind === 'log' && length > 1) ? topic : [];
  });

const conflictsToldBy = ({ kind, value }: Claim, run: Run): readonly Topic[] =>
  DIFFERENCES.includes(kind)
    ? findConflicts(run).flatMap(({ position, topic }) =>
        kind !== 'differ' || position?.name === value ? topic : [],
      )
    : [];

/** Whether a violation is about durability, or is at a server that has just dropped or rejected a write. */
const reportsLoss = (
  { atMicros, event, propertyId }: Stop,
  write: OperationRecord,
  run: Run,
): boolean => {
  const { broken, events, protocol, records } = run;
  if (
    broken.some(
      ({ monitor }) => monitor.id === propertyId && monitor.about === 'acknowledged-writes',
    )
  )
    return true;
  const { after, node } = records.at(event) ?? {};
  if (!after || !node || !isServerId(node)) return false;
  const ids = requestCopies(protocol, write.operation).map(({ id }) => id);
  const isWrite = ({ id }: Copy): boolean => ids.includes(id);
  // A monitor may wait for the disk, and so report a step a little later.
  const fromEvent = events.countUntil(atMicros - delayOf(run.scenario));
  const seen = [...records.between(fromEvent, event + 1)]
    .filter((step) => step.node === node)
    .flatMap((step) => [
      ...(step.before ? holdingsOf(protocol, step.before).copies : []),
      ...(step.kind === 'deliver' ? copiesInFlight(run, step.message) : []),
    ]);
  return seen.some(isWrite) && !holdingsOf(protocol, after).copies.some(isWrite);
};

/** Returns the episode's violations that report a claim's damage. In doubt it returns none, so that no damage is hidden. */
const violationsToldBy = (claim: Claim, all: readonly Claim[], run: Run): readonly Stop[] => {
  const { kind, nodes = [], request, result } = claim;
  const fromEvent = shownEpisode(run)?.firstAction?.index ?? 0;
  const recent = violationsOf(run).filter(
    (each) => each.event >= fromEvent && hasHappened(each, run),
  );
  if (request && isRead(request.operation.kind))
    return recent.filter(({ event }) => event === request.completedByEvent);
  const ofState = recent.filter((each) => readAt(each, run) === undefined);
  // An allowed anomaly, such as a wrong leader, does not say that there are two.
  if (!request)
    return ofState.filter(
      ({ property, subject }) =>
        (property || kind !== 'split-brain') &&
        nodes.length > 0 &&
        nodes.every((id) => subject.nodes.includes(id)),
    );
  // A monitor reports only its first violation, and does not say which request that concerns.
  const damaged = all.filter((each) => each.request && harmOf(each) === 'damage');
  if (damaged.length > 1) return [];
  if (result?.effect === 'inconsistent') return ofState.slice(-1);
  return ofState.filter((each) => reportsLoss(each, request, run));
};

/** Returns the read whose reply is a violation. */
export const readAt = ({ event }: Stop, { operations }: Run): OperationRecord | undefined =>
  operations.findLast(
    ({ completedByEvent, operation }) => completedByEvent === event && isRead(operation.kind),
  );

/** Words a fate for a reader who knows the reply. Returns null if it adds nothing. */
const describeSequel = (claim: Claim, { world }: Run): string | null => {
  const { brief, kind, request, result, source, text } = claim;
  if (!request || !result) return null;
  const { effect, holders, missing, reply } = result;
  const harm = harmOf(claim);
  // A reply already says what the history shows, such as that a read is stale.
  if (isRead(request.operation.kind)) return harm && source !== 'plain' ? text : null;
  if (reply === 'fail' && effect === 'refused') return null;
  if (reply === 'unknown' && source === 'plain' && !holders?.running.length) return null;
  if (reply !== 'ok' || (harm !== null && harm !== 'divergence')) return brief ?? text;
  if (!UPDATES.includes(request.operation.kind))
    return !harm && (source === 'plain' || request.result?.kind === 'value') ? null : text;
  // A confirmation can be undone, which the reply does not say.
  if (kind === 'confirmed') return text;
  const write = formatUserWrite(request);
  if (effect === 'superseded') return `${write} has since been overwritten.`;
  if (missing.length > 0) return `${write} is still missing at ${formatServers(missing)}.`;
  const reached = holders?.running ?? [];
  if (reached.length < 2) return null;
  const running = world.nodeIds.filter((id) => isServerId(id) && world.node(id).status === 'up');
  return reached.length > 2 && isSameValue(reached, running)
    ? `${write} has now reached all ${reached.length} running servers.`
    : `${write} has now reached ${formatServers(reached)}.`;
};

const wordClaim = (claim: Claim, all: readonly Claim[], run: Run): readonly Wording[] => {
  const { kind, request, text, value } = claim;
  const isDamage = harmOf(claim) === 'damage';
  const wording = {
    claim,
    request,
    text,
    gravity: gravityOfClaim(claim),
    topics: isDamage ? violationsToldBy(claim, all, run).map(topicOf.violation) : [],
    implies: isDamage ? [...disagreementsIn(run), ...conflictsToldBy(claim, run)] : [],
  };
  const about = (...topics: readonly Topic[]): Wording => ({
    ...wording,
    topics: [...wording.topics, ...topics],
  });
  if (request?.outcome === 'open') return [wording];
  if (request) {
    const sequel = describeSequel(claim, run);
    return [about(topicOf.reply(request)), ...(sequel ? [{ ...wording, text: sequel }] : [])];
  }
  if (kind === 'siblings') return [about(topicOf.siblings(String(value)))];
  if (!isDamage) return [about(...conflictsToldBy(claim, run))];
  const lastRepair = outcomeLogOf(run).outcomes.findLast(
    (each) => each.kind === 'repair' && hasHappened(each, run),
  );
  return [about(topicOf.damage(claim, lastRepair))];
};

/** Returns the ways to tell an ending: its gravest claim, and then its other news, in case that one is known. */
export const wordingsOfEnding = (stop: Stop<'ending'>, run: Run): readonly Wording[] => {
  const { claims } = stop.ending;
  const { claim: gravest } = gravestClaimOf(stop);
  if (gravest === undefined) return [];
  // An inconsistent request is also reported as the cluster's condition.
  const isRestatement = (claim: Claim): boolean =>
    harmOf(claim) === 'damage' && gravest.result?.effect === 'inconsistent';
  const others = rankClaims(claims)
    .filter((claim) => claim !== gravest)
    .filter(
      (claim) =>
        claim.request ||
        claim.source === 'recovery' ||
        (gravityOfClaim(claim) > 0 && !isRestatement(claim)),
    )
    .sort((one, other) => gravityOfClaim(other) - gravityOfClaim(one));
  return [gravest, ...others].flatMap((claim) => wordClaim(claim, claims, run));
};
