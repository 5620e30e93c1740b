import { formatDuration, formatList } from '../../../kit/presentation/words.ts';
import { isServerId } from '../../../sim/data/identifiers.ts';
import type { EventRecord, InterventionRecord, MessageInFlight } from '../../../sim/run/record.ts';
import type { Run } from '../../../sim/run/run.ts';
import { isRoutine } from '../advance.ts';

/** A message older than this says nothing about the timing of a fault. */
const RECENT_MICROS = 500_000;

const labelOf = ({ protocol }: Run, { message }: MessageInFlight): string =>
  `“${protocol.describeMessage(message).label}”`;

/** Names a message with its ends: `“COMMIT” from n1 to n3`. */
export const nameMessage = (run: Run, sent: MessageInFlight): string =>
  `${labelOf(run, sent)} from ${sent.from} to ${sent.to}`;

const formatGap = (earlier: EventRecord, fault: EventRecord): string =>
  fault.atMicros === earlier.atMicros ? 'just' : formatDuration(fault.atMicros - earlier.atMicros);

/** Returns whether a fault comes between the ends of a message. */
const affects = ({ entry, node }: InterventionRecord, { from, to }: MessageInFlight): boolean => {
  const action = entry.intervention;
  if (action.kind === 'cut') return action.from === from && action.to === to;
  if (action.kind !== 'partition') return from === node || to === node;
  const sideOf = (id: string): number => action.groups.findIndex((group) => group.includes(id));
  // A partition leaves a client connected unless it names it.
  const isPlaced = (id: string): boolean => isServerId(id) || sideOf(id) >= 0;
  return isPlaced(from) && isPlaced(to) && sideOf(from) !== sideOf(to);
};

/** Names what a server sent at the moment of an event: `“COMMIT” to n2 and n3`. */
const nameSent = (run: Run, { atMicros, node }: EventRecord, records: readonly EventRecord[]) => {
  const sent = records
    .flatMap((each) => (each.node === node && each.atMicros === atMicros ? each.sent : []))
    .filter((each) => !isRoutine(run, each));
  const receiversOf = (label: string): readonly string[] =>
    sent.flatMap((each) => (labelOf(run, each) === label ? each.to : []));
  const labels = [...new Set(sent.map((each) => labelOf(run, each)))];
  return formatList(labels.map((label) => `${label} to ${formatList(receiversOf(label))}`));
};

/** Returns the last thing that a crashed or paused server sent or received, or the last message across a new cut. */
const describeLastMessage = (
  run: Run,
  fault: InterventionRecord,
  before: readonly EventRecord[],
): string => {
  const isServerFault = ['kill', 'pause'].includes(fault.entry.intervention.kind);
  for (const record of before.toReversed()) {
    if (fault.atMicros - record.atMicros > RECENT_MICROS) break;
    const isSender = isServerFault && record.node === fault.node;
    if (isSender && record.sent.some((each) => !isRoutine(run, each)))
      return `, ${formatGap(record, fault)} after it sent ${nameSent(run, record, before)}`;
    if (
      record.kind === 'deliver' &&
      !isRoutine(run, record.message) &&
      affects(fault, record.message) &&
      (!isServerFault || record.node === fault.node)
    )
      return `, ${formatGap(record, fault)} after ${nameMessage(run, record.message)} arrived`;
  }
  return '';
};

const lostIn = (record: EventRecord): readonly MessageInFlight[] => {
  if (record.kind === 'intervention') return record.destroyed;
  return record.kind === 'lost' && record.reason !== 'loss' ? [record.message] : [];
};

/** Returns the end of the sentence about a fault: which message came just before it, and which it stopped first. */
export const describeTiming = (
  run: Run,
  fault: InterventionRecord,
  records: readonly EventRecord[],
): string => {
  const { kind } = fault.entry.intervention;
  if (!['kill', 'pause', 'partition', 'cut'].includes(kind)) return '.';
  const position = records.indexOf(fault);
  const repair = records.findIndex(
    (each) =>
      each.index > fault.index &&
      each.kind === 'intervention' &&
      (kind === 'kill'
        ? each.node === fault.node
        : ['heal', 'partition'].includes(each.entry.intervention.kind)),
  );
  const lost = records
    .slice(position, repair < 0 ? undefined : repair)
    .flatMap(lostIn)
    .find((sent) => affects(fault, sent) && !isRoutine(run, sent));
  const last = describeLastMessage(run, fault, records.slice(0, position));
  return `${last}.${lost && kind !== 'pause' ? ` The first message lost is ${nameMessage(run, lost)}.` : ''}`;
};
