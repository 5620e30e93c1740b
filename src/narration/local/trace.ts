import type { NodeId, OperationId } from '../../sim/data/identifiers.ts';
import type { Micros } from '../../sim/data/time.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import { hashOf } from '../../sim/run/fingerprint.ts';
import type { EventRecord, MessageInFlight } from '../../sim/run/record.ts';
import { Run } from '../../sim/run/run.ts';
import { ScenarioError } from '../../sim/scenario/errors.ts';
import { notesOfEvent } from '../lookahead/notes.ts';
import type { NodeAtMoment } from './indistinguishable-run.ts';

type Timed = Pick<EventRecord, 'index' | 'atMicros'>;

interface Input extends Timed {
  readonly hash: string;
}

interface Delivery extends Timed {
  readonly from: NodeId;
  readonly to: NodeId;
  /** The event that sent the message. */
  readonly cause: number;
  readonly operation: OperationId | null;
}

/** A server's note that it has committed or aborted. */
interface Decision {
  readonly node: NodeId;
  readonly outcome: 'committed' | 'aborted';
}

/** A run up to a moment, with the inputs of one node (the `observer`) and the deliveries to all nodes. */
export interface ObserverTrace {
  readonly run: Run;
  readonly observer: NodeId;
  readonly inputs: readonly Input[];
  readonly deliveries: readonly Delivery[];
  /** The messages that a lossy link has dropped. */
  readonly losses: readonly MessageInFlight[];
  readonly decisions: readonly Decision[];
}

/** Returns the part of an event that its node can observe, or null if the node cannot notice the event. */
const contentOf = (record: EventRecord): unknown => {
  switch (record.kind) {
    case 'deliver':
      return [record.message.from, record.message.message];
    case 'timer':
      return [record.timer];
    case 'lost':
      return null;
    case 'intervention':
      return 'message' in record.entry.intervention ? null : record.entry.intervention;
    default:
      return record.kind;
  }
};

/**
 * Simulates a scenario up to the viewpoint's moment, and returns its trace. Returns the error instead if the script
 * cannot be run.
 */
export const traceObserverInputs = (
  protocol: Protocol,
  viewpoint: NodeAtMoment,
): ObserverTrace | ScenarioError => {
  const { observer, scenario } = viewpoint;
  const inputs: Input[] = [];
  const deliveries: Delivery[] = [];
  const losses: MessageInFlight[] = [];
  const decisions: Decision[] = [];
  const onNewRecord = (record: EventRecord): void => {
    const { atMicros, index } = record;
    if (viewpoint.eventCount !== null && index >= viewpoint.eventCount) return;
    const content = record.node === observer ? contentOf(record) : null;
    if (content !== null) inputs.push({ atMicros, index, hash: hashOf([atMicros, content]) });
    for (const {
      effect: { outcome },
      node,
    } of notesOfEvent(record))
      if (outcome === 'committed' || outcome === 'aborted') decisions.push({ node, outcome });
    if (record.kind === 'lost' && record.reason === 'loss') losses.push(record.message);
    if (record.kind !== 'deliver') return;
    const { cause, from, operation, to } = record.message;
    deliveries.push({ atMicros, index, cause, from, operation, to });
  };
  try {
    const run = Run.start(protocol, scenario, { monitors: false, onNewRecord });
    run.advanceTo(viewpoint.atMicros);
    run.seekToMoment(viewpoint);
    return { run, observer, inputs, deliveries, losses, decisions };
  } catch (error) {
    if (error instanceof ScenarioError) return error;
    throw error;
  }
};

/**
 * Returns the time at which the observer could first tell another trace from the real one, or null if it cannot yet.
 * Further inputs at the very last instant do not count, since the other run can stop just before them.
 */
export const findFirstObservableDifference = (
  real: ObserverTrace,
  other: ObserverTrace,
): Micros | null => {
  const { nowMicros } = real.run;
  const index = real.inputs.findIndex(({ hash }, each) => hash !== other.inputs[each]?.hash);
  if (index >= 0)
    return Math.min(...[real, other].map(({ inputs }) => inputs[index]?.atMicros ?? nowMicros));
  const extraMicros = other.inputs[real.inputs.length]?.atMicros ?? nowMicros;
  return extraMicros < nowMicros ? extraMicros : null;
};
