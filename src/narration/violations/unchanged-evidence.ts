import { isServerId, type NodeId } from '../../sim/data/identifiers.ts';
import type { Holdings, Place } from '../../sim/protocol/copies.ts';
import type { EvidencePlace, Violation } from '../../sim/protocol/monitor.ts';
import type { NodeState } from '../../sim/run/record.ts';
import type { MonitorFinding, Run } from '../../sim/run/run.ts';
import { storedCopiesAt, storedCopiesOf } from '../cluster/copies.ts';
import { nodeDescriptionOf } from '../cluster/descriptions.ts';
import { copiesAtLocation, storageLocationName } from '../cluster/places.ts';
import { isRecentViolation } from './marked-harm.ts';

/** The number of events before a violation that are searched for a server's last step. */
const MAX_EVENTS_BACK = 2_000;

const stateAfter = ({ records }: Run, node: NodeId, event: number): NodeState | undefined => {
  for (let index = event; index >= Math.max(0, event - MAX_EVENTS_BACK); index--) {
    const record = records.at(index);
    if (record?.node === node && record.after !== null) return record.after;
  }
  return undefined;
};

const contentAt = (holdings: Holdings, place: Place): string =>
  (copiesAtLocation(holdings, place) ?? [])
    .map(({ epoch, isNoOp, label }) => (isNoOp ? `${label} ${epoch}` : label))
    .join();

const roleOf = ({ protocol }: Run, state: NodeState): string => {
  const { epoch, role } = nodeDescriptionOf(protocol, state);
  const holdings = storedCopiesOf(protocol, state);
  const { instrument } = holdings;
  const reading = instrument?.kind === 'clock' ? instrument.read(0) : instrument?.isHeld;
  return `${holdings.role ?? role} ${epoch} ${reading}`;
};

/**
 * Returns the places on the stage that show a violation. If it names several nodes but has no `at`, there are none,
 * because nothing says which node went wrong.
 */
const placesOf = ({ at, nodes }: Violation): readonly EvidencePlace[] =>
  at ?? (nodes.length === 1 ? nodes.filter(isServerId).map((node) => ({ node })) : []);

const statesAtFinding = new WeakMap<MonitorFinding, ReadonlyMap<NodeId, NodeState | undefined>>();

const stateAtFinding = (run: Run, finding: MonitorFinding, node: NodeId): NodeState | undefined => {
  const states =
    statesAtFinding.get(finding) ??
    new Map(
      placesOf(finding.violation).map((at) => [at.node, stateAfter(run, at.node, finding.atEvent)]),
    );
  statesAtFinding.set(finding, states);
  return states.get(node);
};

const isUnchanged = (
  run: Run,
  finding: MonitorFinding,
  { node, place }: EvidencePlace,
): boolean => {
  if (!isServerId(node))
    return (lastRequestOfClient(run, node)?.invokedByEvent ?? 0) <= finding.atEvent;
  const before = stateAtFinding(run, finding, node);
  if (before === undefined) return false;
  if (place)
    return (
      contentAt(storedCopiesAt(run, node), place) ===
      contentAt(storedCopiesOf(run.protocol, before), place)
    );
  const { state, status } = run.world.node(node);
  return (status === 'up' || status === 'paused') && roleOf(run, state) === roleOf(run, before);
};

/** Returns the request that a client's card shows. */
export const lastRequestOfClient = ({ eventCount, operations }: Run, client: NodeId) =>
  operations.findLast((each) => each.client === client && each.invokedByEvent < eventCount);

/**
 * Returns a key for how the chips (the drawn values) in a place look. It includes their state, so an outlined `A`
 * differs from a filled `A`.
 */
const lookAt = (holdings: Holdings, place: Place): string =>
  [
    storageLocationName(place),
    ...(copiesAtLocation(holdings, place) ?? []).map(
      ({ epoch, label, state }) => `${label} ${epoch} ${state}`,
    ),
  ].join();

/**
 * Returns whether a highlighted chip has come to look like another highlighted chip, as when a server that was stuck
 * delivers a message after all.
 */
const hasCaughtUp = (
  run: Run,
  finding: MonitorFinding,
  { node, place }: EvidencePlace,
  places: readonly EvidencePlace[],
): boolean => {
  const before = place && stateAtFinding(run, finding, node);
  if (!place || !before || !isServerId(node)) return false;
  const look = lookAt(storedCopiesAt(run, node), place);
  return (
    look !== lookAt(storedCopiesOf(run.protocol, before), place) &&
    isUnchanged(run, finding, { node, place }) &&
    places.some(
      (other) =>
        other.node !== node &&
        isServerId(other.node) &&
        other.place &&
        lookAt(storedCopiesAt(run, other.node), other.place) === look,
    )
  );
};

/**
 * Returns whether all the chips in `places` look the same, so that highlighting them would show no conflict. For
 * example, two snapshots look alike although they hide different entries. Variables never count as alike, because their
 * being equal may be the violation.
 */
const areAlike = (run: Run, places: readonly EvidencePlace[]): boolean => {
  const looks = places.map(({ node, place }) => {
    if (!place || !isServerId(node)) return null;
    const holdings = storedCopiesAt(run, node);
    const [only, second] = copiesAtLocation(holdings, place) ?? [];
    return only && !second && !only.isVariable ? lookAt(holdings, place) : null;
  });
  return looks.length > 1 && looks.every((look) => look !== null && look === looks[0]);
};

/** Returns whether a client's card still says "reading…" or "saving…", and so shows no result. */
const isWaitingCard = (run: Run, { node }: EvidencePlace): boolean => {
  const request = isServerId(node) ? undefined : lastRequestOfClient(run, node);
  return request !== undefined && (request.completedByEvent ?? run.eventCount) >= run.eventCount;
};

/**
 * Replaces the cards of clients that are still waiting with the server that acted. A monitor reports a wrong reply when
 * it is sent, before the card shows it.
 */
const withoutWaitingCards = (
  run: Run,
  { atEvent }: MonitorFinding,
  places: readonly EvidencePlace[],
): readonly EvidencePlace[] => {
  const shown = places.filter((each) => !isWaitingCard(run, each));
  const node = shown.length < places.length ? run.records.at(atEvent)?.node : null;
  return node && isServerId(node) && !shown.some((each) => each.node === node)
    ? [...shown, { node }]
    : shown;
};

/**
 * Returns the places on the stage to highlight as evidence of a violation. Returns null once they have changed, since
 * the highlight would then surround something else.
 */
export const evidenceIfUnchanged = (
  run: Run,
  finding: MonitorFinding,
): readonly EvidencePlace[] | null => {
  const named = placesOf(finding.violation).filter(({ node }) => run.world.nodeIds.includes(node));
  const places = named.filter((each) => !hasCaughtUp(run, finding, each, named));
  const stands = (each: EvidencePlace): boolean =>
    run.nowMicros <= finding.atMicros + 1 || isUnchanged(run, finding, each);
  // Evidence at a single server is one step, which is soon over. A contradiction between servers, such as two
  // leaders, can last, and so can a wrong reply on a client's card.
  const canLast = places.length > 1 || places.some(({ node }) => !isServerId(node));
  if (!isRecentViolation(run, finding.atMicros + 1) && !(canLast && places.every(stands)))
    return null;
  const showsChips = !areAlike(run, places);
  const marks = places.map((each) => {
    const { place: _, ...server } = each;
    return showsChips && stands(each) ? each : server;
  });
  return withoutWaitingCards(run, finding, marks);
};

/**
 * Returns whether any of a violation's evidence has changed, as when one of two leaders steps down. At the violation's
 * own instant, only a change after a later action counts.
 */
export const hasEvidenceChanged = (run: Run, finding: MonitorFinding): boolean =>
  (run.nowMicros > finding.atMicros + 1 ||
    run.interventions.some(({ index }) => index > finding.atEvent && index < run.eventCount)) &&
  placesOf(finding.violation).some(
    (each) => !run.world.nodeIds.includes(each.node) || !isUnchanged(run, finding, each),
  );
