import { causeOf } from '../../check/run/violation-cause.ts';
import type { NarrationStop } from '../../narration/index.ts';
import { judgeRead } from '../../protocols/families/stores/judge-read.ts';
import { isRead } from '../../sim/clients/operation.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import type { Tables } from '../../sim/protocol/tables.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { parametersOf } from '../../sim/world/nodes.ts';
import type { ResultToExplain } from './explanation.ts';
import { badClaimsOf } from './results.ts';
import { playActions, runTrial } from './trial.ts';

/** Whether a table's theory says that a read must see the last acknowledged write, as when quorums overlap. */
const mustSeeWrites = (protocol: Protocol, tables: Tables | undefined, setup: Scenario): boolean =>
  tables?.questions
    .find(({ plot }) => plot.kind === 'stale-read' && !plot.isOwnWrite)
    ?.theory?.({
      servers: setup.nodes,
      parameters: parametersOf(protocol, setup),
      rulesOff: setup.rulesOff ?? [],
      count: 0,
      heals: false,
      write: 'put',
      phase: '',
      receivers: 0,
      reached: 0,
    })?.must === 'done';

/** Beyond its bound, a cluster may outvote silent servers, but other Byzantine behaviour would still break it. */
const toleratesLiars = (protocol: Protocol, setup: Scenario): boolean => {
  const liars = new Set(
    setup.script.flatMap(({ intervention: action }) =>
      action.kind === 'betray' && action.behaviour !== null ? action.node : [],
    ),
  );
  const parameters = parametersOf(protocol, setup);
  return protocol.byzantineExcess
    ? protocol.byzantineExcess([...liars], setup.nodes, parameters) === null
    : liars.size <= (protocol.tolerates?.(setup.nodes, parameters) ?? liars.size);
};

/**
 * Returns a test of whether another setup, under its faults, guarantees the violated property or those behind an
 * ending's damage. Otherwise a run that avoids the result is only lucky.
 */
export const createGuaranteeTest = (
  protocol: Protocol,
  tables: Tables | undefined,
  scenario: Scenario,
  { id, kind }: ResultToExplain,
  ending: NarrationStop | undefined,
): ((other: Scenario) => boolean) => {
  const guarantees = (other: Scenario, property: string): boolean =>
    runTrial(protocol, other, { kind: 'violation', id: property }, [other.untilMicros]).isPromised;
  if (kind === 'violation') return (other) => guarantees(other, id);
  const run = id.startsWith('damage') ? playActions(protocol, scenario) : null;
  if (run === null) return (other) => toleratesLiars(protocol, other);
  run.advanceTo(scenario.untilMicros);
  const monitored = run.broken.flatMap(({ monitor }) =>
    monitor.isAboutTime ||
    monitor.isInvariant ||
    causeOf(run, { id: monitor.id, promised: true }) === 'allows'
      ? []
      : monitor.id,
  );
  const { request, result } = badClaimsOf(ending).find((each) => each.id === id)?.claim ?? {};
  const isLost = result?.effect === 'lost' || result?.effect === 'discarded';
  const isStale = result?.effect === 'inconsistent' && request && isRead(request.operation.kind);
  // The commit protocols guarantee fresh reads by a monitor of their own.
  const readMonitors = run.broken.flatMap(({ atMicros, monitor }) =>
    monitor.isTimedSafety && atMicros === request?.completedAtMicros ? monitor.id : [],
  );
  // A read that misses a lost write has that write's remedy.
  const missed = request && judgeRead(request, run.operations)?.missed;
  const missesLostWrite = badClaimsOf(ending).some(
    ({ claim, harm }) => harm === 'damage' && missed && claim.request?.id === missed.id,
  );
  const hasFreshReads = (other: Scenario): boolean =>
    ['linearizable', ...readMonitors].some((each) => guarantees(other, each)) ||
    // Overlapping quorums do not help if a replica can discard the write.
    ((missesLostWrite || mustSeeWrites(protocol, tables, other)) &&
      guarantees(other, 'no-lost-writes'));
  return (other) =>
    [...monitored, ...(isLost ? ['no-lost-writes'] : [])].every((each) =>
      guarantees(other, each),
    ) &&
    (!isStale || hasFreshReads(other));
};
