import type { NodeId } from '../../sim/data/identifiers.ts';
import type { MessageInFlight } from '../../sim/run/record.ts';
import { latestMessageName, outgoingMessages } from '../cluster/broadcast.ts';
import { withoutRoutineMessages } from '../cluster/routine-messages.ts';
import type { RecordedNote } from '../lookahead/notes.ts';
import type { NarrationStop } from '../model/stop.ts';
import { type FaultFreeBaseline, serversThatTookStep } from './baseline.ts';

/** The name of a row. Its key is the same for all seeds, although the label may quote values. */
export interface WhatIfRowName {
  readonly key: string;
  readonly label: string;
}

/** Matches whatever follows the verb and object of a note, such as ` from n1` in `applies x=1 from n1`. */
const NOTE_TAIL = /(?:[,:;] | \(| (?:and|as|because|for|from|in|of|to|with) ).*/;
/** Matches a condition that comes before a note's step: `is the tail, so it`. */
const NOTE_PREMISE = /^(?:is|has|already) .*?(?:so it|and) /;

const previousMicros = ({ fromMicros, stops }: FaultFreeBaseline, stop: NarrationStop): number =>
  stops[stops.indexOf(stop) - 1]?.atMicros ?? fromMicros;

/**
 * Returns the messages in flight that a server has sent since the previous stop (step of the request). The baseline's
 * run must be at `stop`.
 */
export const messagesSentSinceLastStop = (
  baseline: FaultFreeBaseline,
  stop: NarrationStop,
  sender: NodeId,
): readonly MessageInFlight[] =>
  stop.ending && !stop.phase
    ? []
    : withoutRoutineMessages(
        baseline.run.protocol,
        outgoingMessages(baseline.run.world, sender),
      ).filter(({ sentAtMicros }) => sentAtMicros > previousMicros(baseline, stop));

/**
 * Labels a step in which `node` neither sends nor receives a message, by the role that took the step: `After a replica
 * applies x=1`.
 */
const describeStep = (baseline: FaultFreeBaseline, stop: NarrationStop, node: NodeId): string => {
  const { roles, run, stops } = baseline;
  const actor = stop.node ?? node;
  const [role = 'another server', servers = []] =
    [...roles].find(([, ids]) => ids.includes(actor)) ?? [];
  const other = servers.includes(node) ? role.replace(/^an? /, 'another ') : role;
  const subject = serversThatTookStep(stop).includes(node) ? 'it' : other;
  const message = latestMessageName(run.protocol, messagesSentSinceLastStop(baseline, stop, actor));
  if (message !== '' && subject !== 'it') return `While ${subject} sends ${message}`;
  if (stop.phase === undefined)
    return stop.ending ? 'At the end' : `After step ${stops.indexOf(stop) + 1}`;
  const [note] = (stop.phase.step.notes as readonly RecordedNote[]).slice(-1); // The cast above is safe because a phase's stop keeps the whole recorded notes.
  const step = (note?.effect.text ?? '').replace(NOTE_PREMISE, '').replace(NOTE_TAIL, '');
  return step === ''
    ? `After the ${stop.phase.id.replaceAll('-', ' ')} step`
    : `After ${subject} ${step}`;
};

/** Returns the row name for what a server is doing at a stop. The baseline's run must be at that stop. */
export const nameWhatIfRow = (
  baseline: FaultFreeBaseline,
  stop: NarrationStop,
  node: NodeId,
): WhatIfRowName => {
  const { replyMicros, run } = baseline;
  const named = (label: string): WhatIfRowName => ({ key: label, label });
  const sent = messagesSentSinceLastStop(baseline, stop, node);
  if (sent.length > 0) return named(`Sending ${latestMessageName(run.protocol, sent)}`);
  const incoming = serversThatTookStep(stop)
    .flatMap((actor) => messagesSentSinceLastStop(baseline, stop, actor))
    .filter(({ to }) => to === node);
  if (incoming.length > 0)
    return named(`Before ${latestMessageName(run.protocol, incoming)} arrives`);
  if (previousMicros(baseline, stop) < replyMicros && replyMicros <= stop.atMicros)
    return named('After the reply');
  return {
    key: `${stop.phase?.id} ${serversThatTookStep(stop).includes(node)}`,
    label: describeStep(baseline, stop, node),
  };
};

/** Numbers a label if it has occurred among the `earlier` ones: `Sending LOCK, 2nd time`. */
export const numberRepeatedLabel = (label: string, earlier: readonly string[]): string => {
  const count = earlier.filter((each) => each === label).length + 1;
  return count === 1 ? label : `${label}, ${count}${['nd', 'rd'][count - 2] ?? 'th'} time`;
};
