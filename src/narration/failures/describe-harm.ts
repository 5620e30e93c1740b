/**
 * Describes a lost write or a stale read from the events of its run. The run's plan would not do, because it says only
 * what was allowed to happen.
 */

import { formatList, resultText } from '../../kit/presentation/words.ts';
import { freshnessOf } from '../../protocols/families/stores/fates.ts';
import { keyOf, type OperationRecord, writtenBy } from '../../sim/clients/operation.ts';
import type { NodeId } from '../../sim/data/identifiers.ts';
import type { Micros } from '../../sim/data/time.ts';
import type { ClusterView } from '../../sim/protocol/phases.ts';
import type { Run } from '../../sim/run/run.ts';
import type { Intervention } from '../../sim/scenario/intervention.ts';
import { regionNameOf } from '../../sim/scenario/regions.ts';
import { copiesWrittenByRequest, isCopyFromRequest, storedCopiesOf } from '../cluster/copies.ts';
import { currentLeader } from '../cluster/leader.ts';
import { isRedirectOnlyServer, listEntryServers, wasAnsweredAfterTimeout } from './contacts.ts';
import { formatLatency, type MultiFailureCaveat, type RegionOrServerFailure } from './failure.ts';
import { type FailureTrialSetup, latencyOf } from './trial-setup.ts';

/** Words a failure for the end of a sentence: ` while Dublin is cut off`. */
export const formatDuringFailure = ({ kind, name, scope }: RegionOrServerFailure): string => {
  if (kind !== 'destroyed') return kind === 'none' ? '' : ` while ${name} is cut off`;
  // Say that the region's servers are destroyed, because its clients keep running.
  return scope === 'region'
    ? ` after ${name}’s servers are destroyed`
    : ` after ${name} is destroyed`;
};

/** Names a node with its region, since a design problem shows only the regions: `c1 in Dublin`. */
export const formatNodeWithRegion = ({ setup }: FailureTrialSetup, id: NodeId): string =>
  `${id} in ${regionNameOf(setup.regions, id)}`;

const timeOfFirst = ({ scenario }: Run, kind: Intervention['kind']): Micros =>
  scenario.script.find(({ intervention }) => intervention.kind === kind)?.atMicros ?? Infinity;

/** Whether a request got its reply only after the run's partition had healed. */
export const endsAfterHeal = (run: Run, { completedAtMicros }: OperationRecord): boolean =>
  (completedAtMicros ?? 0) > timeOfFirst(run, 'heal');

/** Returns the value that a request writes. */
export const writtenValueOf = ({ operation }: OperationRecord): string =>
  writtenBy(operation)[0]?.value ?? '';

/** Lists the servers that have stored a write at any time. */
const listPastHolders = (
  { protocol, servers }: FailureTrialSetup,
  run: Run,
  request: OperationRecord,
): readonly NodeId[] => {
  const write = { request, copies: copiesWrittenByRequest(protocol, request.operation) };
  const events = [...run.records.between(request.invokedByEvent, run.eventCount)];
  return servers.filter((id) =>
    events.some(
      ({ after, before, node }) =>
        node === id &&
        after !== null &&
        after !== before &&
        storedCopiesOf(protocol, after).copies.some((copy) => isCopyFromRequest(write, copy)),
    ),
  );
};

/** Says which write a stale read missed, and under which circumstances. */
export const describeStaleRead = (
  trialSetup: FailureTrialSetup,
  run: Run,
  failure: RegionOrServerFailure,
  read: OperationRecord,
  cluster: ClusterView,
): string => {
  const { forgotten, missed } = freshnessOf(read, cluster) ?? {};
  const reason = missed
    ? `the write of ${writtenValueOf(missed)} was already saved${missed.answeredBy ? ` by ${formatNodeWithRegion(trialSetup, missed.answeredBy)}` : ''}`
    : `an earlier read returned ${forgotten ? writtenValueOf(forgotten) : 'a newer value'}`;
  const late = run.scenario.script
    .slice(trialSetup.setup.script.length)
    .flatMap(({ intervention }) =>
      intervention.kind === 'setLink' ? (intervention.to ?? []) : [],
    );
  const slow =
    failure.kind === 'none' && late.length > 0
      ? ` Nothing has failed, but messages to ${formatList([...new Set(late)])} are slow.`
      : '';
  const when = endsAfterHeal(run, read)
    ? ` after ${failure.name} was cut off`
    : formatDuringFailure(failure);
  return `${formatNodeWithRegion(trialSetup, read.client)} reads ${(read.result && resultText(read.result)) || 'nothing'} at ${read.answeredBy}${when}, although ${reason}.${slow}`;
};

/**
 * Returns a sentence saying that the failing servers were cut off before they were destroyed, if the write waited for a
 * timeout as a result. Otherwise returns the empty string.
 */
const describeEarlierCut = (
  trialSetup: FailureTrialSetup,
  run: Run,
  { name, servers }: RegionOrServerFailure,
  write: OperationRecord,
): string => {
  const deaf = run.scenario.script.flatMap(({ intervention }) =>
    intervention.kind === 'cut' && servers.includes(intervention.from) ? intervention.to : [],
  );
  const usual = listEntryServers(trialSetup, write.client, 'put', keyOf(write.operation) ?? '');
  return deaf.length > 0 &&
    usual.every((entry) => wasAnsweredAfterTimeout(trialSetup, run, write, entry))
    ? `${name} is first cut off from ${formatList([...new Set(deaf)])}, and stops waiting after a timeout. `
    : '';
};

/**
 * Words the caveat for a loss that happens only if links are cut before the destruction. It says “cut off” only if the
 * failing region or server reaches no other server.
 */
export const describeEarlierPartitionCaveat = (
  trialSetup: FailureTrialSetup,
  run: Run,
  { name, servers }: RegionOrServerFailure,
): Pick<MultiFailureCaveat, 'detail' | 'label'> => {
  const others = trialSetup.servers.filter((id) => !servers.includes(id));
  const reached = others.filter((to) => servers.some((from) => !run.world.isCut(from, to)));
  if (reached.length === 0)
    return { label: `Lost if ${name} is first cut off`, detail: 'and then destroyed' };
  const unreached = others.filter((id) => !reached.includes(id));
  const names = reached.map((id) => (isRedirectOnlyServer(run, id) ? 'its controller' : id));
  return {
    label: `Lost if ${name} first loses touch with ${formatList(unreached)}`,
    detail: `but still reaches ${formatList(names)}, and is then destroyed`,
  };
};

/** Says when a lost write was acknowledged, and why it is gone. */
export const describeLostWrite = (
  trialSetup: FailureTrialSetup,
  run: Run,
  failure: RegionOrServerFailure,
  write: OperationRecord,
): string => {
  const { clients, kind, name, scope, servers } = failure;
  const saved = `A write of ${writtenValueOf(write)} was saved in ${formatLatency(latencyOf(write))}`;
  if (kind === 'none') return `${saved}, and is lost although nothing failed.`;
  const holders = listPastHolders(trialSetup, run, write);
  const leader = currentLeader(run)?.id;
  const takeover =
    leader && leader !== trialSetup.leader && !holders.includes(leader)
      ? `${leader} took over without it`
      : '';
  if (kind === 'destroyed') {
    const others = holders.filter((id) => !servers.includes(id));
    const cause =
      others.length === 0
        ? `: it had not left ${name} when that ${scope} was destroyed`
        : ` with ${name}: of the others only ${formatList(others)} had it${takeover && `, and ${takeover}`}`;
    return `${describeEarlierCut(trialSetup, run, failure, write)}${saved}, and is lost${cause}.`;
  }
  const rival = run.operations.find(
    ({ client, operation }) =>
      operation.kind === 'put' && clients.includes(client) !== clients.includes(write.client),
  );
  const cause =
    takeover ||
    (rival
      ? `${formatNodeWithRegion(trialSetup, rival.client)} wrote ${writtenValueOf(rival)} on the other side`
      : '');
  if (write.invokedAtMicros >= timeOfFirst(run, 'heal'))
    return `${saved} just as ${name} was reconnected, and is lost in the election that the heal caused${cause && `: ${cause}`}.`;
  const isEarlier = (write.completedAtMicros ?? 0) <= timeOfFirst(run, 'partition');
  const fate = endsAfterHeal(run, write)
    ? `A write of ${writtenValueOf(write)} waited while ${name} was cut off. It is saved after the heal, but discarded`
    : `${saved} ${isEarlier ? 'just before' : 'while'} ${name} was cut off, and the heal discards it`;
  return `${fate}${cause && `: ${cause}`}.`;
};
