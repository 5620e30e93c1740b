import type { NodeId } from '../../sim/data/identifiers.ts';
import type { Micros } from '../../sim/data/time.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { latestMessageName, receiversOf } from '../cluster/broadcast.ts';
import { lastStepOfStop, type NarrationStop } from '../model/stop.ts';
import { phaseAnchorToTime, timeToPhaseAnchor } from '../replay/anchor.ts';
import type { FaultFreeBaseline } from './baseline.ts';
import type { WhatIfFault } from './question.ts';
import {
  messagesSentSinceLastStop,
  nameWhatIfRow,
  numberRepeatedLabel,
  type WhatIfRowName,
} from './row-label.ts';
import { MESSAGE_REACH_IDS, type MessageReach } from './table.ts';

const MAX_ROWS = 8;
/**
 * The columns "one server" and "a majority" are tried with this many choices of receivers for the first seed, and with
 * one choice for each other seed.
 */
const MAX_RECEIVERS = 4;
/** A cluster with more servers than this is run with only one seed and one choice of receivers. */
export const MAX_SERVERS_FOR_ALL_CASES = 9;

/** The plan for one run of a What if table: which server suffers the fault, and when. */
export interface FaultPlan {
  /** The scenario without the fault. */
  readonly scenario: Scenario;
  /** The servers that did not accept the request in the run without a fault. */
  readonly refusers: readonly NodeId[];
  readonly node: NodeId;
  readonly atMicros: Micros;
  /** The ID of the row's phase, which is passed to the protocol's theory (its prediction of the result). */
  readonly phase: string;
  /** The other servers that take part in the request. */
  readonly peers: readonly NodeId[];
  /** The receivers of the messages that the faulty server has sent since the previous step. */
  readonly receivers: readonly NodeId[];
  /** The servers that the faulty server's messages still reach. Null means all of them. */
  readonly reached: readonly NodeId[] | null;
}

/** A row, with the runs to try for each cell. */
interface PlannedRow extends WhatIfRowName {
  readonly cells: readonly {
    readonly reaches: readonly MessageReach[];
    readonly plans: readonly FaultPlan[];
  }[];
}

/** What a server is doing at one step of the request. */
interface Situation extends Omit<FaultPlan, 'reached'>, WhatIfRowName {
  /**
   * The number of receivers that make a majority, counting the sender if it votes. It is 0 if no step waits for a
   * majority.
   */
  readonly majorityCount: number;
}

const majorityCountOf = ({ stops }: FaultFreeBaseline, node: NodeId): number => {
  const meter = stops
    .flatMap(({ proof }) => proof?.meters ?? [])
    .find(({ needed, total }) => needed === Math.floor(total / 2) + 1);
  return meter ? meter.needed - Number(meter.of?.includes(node) ?? true) : 0;
};

const situationAt = (baseline: FaultFreeBaseline, stop: NarrationStop, node: NodeId): Situation => {
  const { refusers, run } = baseline;
  run.seekTo(stop.atMicros);
  return {
    ...nameWhatIfRow(baseline, stop, node),
    scenario: run.scenario,
    refusers,
    node,
    atMicros: stop.atMicros,
    phase: lastStepOfStop(stop).phase?.id ?? '',
    peers: [...baseline.roles.values()].flat().filter((id) => id !== node),
    receivers: receiversOf(messagesSentSinceLastStop(baseline, stop, node)),
    majorityCount: majorityCountOf(baseline, node),
  };
};

/**
 * If a timer makes a server send a step's messages, returns the situation just before that timer fires. A pause there
 * falls between a check and the use of its result.
 */
const situationBefore = (
  baseline: FaultFreeBaseline,
  stop: NarrationStop,
  node: NodeId,
): Situation | null => {
  const { run } = baseline;
  const situation = situationAt(baseline, stop, node);
  const sent = messagesSentSinceLastStop(baseline, stop, node);
  const [cause] = sent[0] ? run.records.between(sent[0].cause, sent[0].cause + 1) : [];
  if (cause?.kind !== 'timer') return null;
  const label = `Just before it sends ${latestMessageName(run.protocol, sent)}`;
  return {
    ...situation,
    label,
    key: `before ${situation.key}`,
    phase: 'working',
    atMicros: cause.atMicros - 1,
    receivers: [],
  };
};

/** Plans the runs in which `count` consecutive receivers get the messages. */
const planReaching = (
  situation: Situation,
  count: number,
  seedIndex: number,
): readonly FaultPlan[] => {
  const { receivers, scenario } = situation;
  const isThorough = count > 0 && seedIndex === 0 && scenario.nodes <= MAX_SERVERS_FOR_ALL_CASES;
  const starts = isThorough
    ? [...receivers.keys()].slice(0, MAX_RECEIVERS)
    : [seedIndex % receivers.length];
  return starts.map((index) => ({
    ...situation,
    reached: [...receivers, ...receivers].slice(index, index + count),
  }));
};

/** Plans the cells of one row. Columns with the same number of receivers share a cell. */
const planCells = (
  situations: readonly Situation[],
  columns: readonly MessageReach[],
): PlannedRow['cells'] => {
  const { majorityCount = 0, receivers: { length: all } = [] } = situations[0] ?? {};
  const countOf = (reach: MessageReach): number =>
    Math.min(all, { none: 0, one: 1, majority: Math.max(1, majorityCount), all }[reach]);
  return [...new Set(columns.map(countOf))].map((count) => ({
    reaches: columns.filter((reach) => countOf(reach) === count),
    plans: situations.flatMap((each, index) =>
      count === all ? { ...each, reached: null } : planReaching(each, count, index),
    ),
  }));
};

/**
 * Plans the rows of a table for a fault of one role, by default the first. The first baseline (a run without a fault)
 * determines the rows. Each further baseline adds runs, with the role's next server, to the rows in which it has the
 * same situation.
 */
export const planWhatIfRows = (
  baselines: readonly FaultFreeBaseline[],
  role: string | null,
  fault: WhatIfFault,
): readonly PlannedRow[] => {
  const [first] = baselines;
  if (first === undefined) return [];
  // A step gets no row if nothing has happened since the previous one. Nor does the final state, if the request was
  // already answered and has several rows.
  const distinct = first.stops.filter(({ ending, event }, index) => {
    const previous = first.stops[index - 1];
    return (
      !previous ||
      (event !== previous.event && !(ending && index > 1 && first.replyMicros <= previous.atMicros))
    );
  });
  const finders = fault === 'pause' ? [situationBefore, situationAt] : [situationAt];
  const moments = distinct
    .slice(0, MAX_ROWS)
    .flatMap((stop) => finders.map((find) => ({ find, stop })));
  const rows = moments.flatMap(({ find, stop }) => {
    const anchor = timeToPhaseAnchor(first, stop.atMicros);
    const situations = baselines.flatMap((baseline, index) => {
      const { atMicros, isFound } = phaseAnchorToTime(baseline, anchor);
      const same = baseline.stops.find((each) => each.atMicros === atMicros);
      const servers = baseline.roles.get(role ?? [...first.roles.keys()][0] ?? '') ?? [];
      const node = servers[index % servers.length];
      return (isFound && same && node && find(baseline, same, node)) || [];
    });
    const [lead] = situations;
    return lead && (fault !== 'lose' || lead.receivers.length > 0)
      ? { ...lead, alike: situations.filter(({ key }) => key === lead.key) }
      : [];
  });
  const hasMajority = rows.some(
    ({ majorityCount, receivers }) => majorityCount > 1 && majorityCount < receivers.length,
  );
  const columns = MESSAGE_REACH_IDS.filter((id) => hasMajority || id !== 'majority');
  const labels = rows.map(({ label }) => label);
  return rows.map(({ alike, key, label }, index) => ({
    key: numberRepeatedLabel(
      key,
      rows.slice(0, index).map((each) => each.key),
    ),
    label: numberRepeatedLabel(label, labels.slice(0, index)),
    cells: planCells(alike, columns),
  }));
};
