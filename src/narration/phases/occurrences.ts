import { groupBy } from '../../check/replicas/difference.ts';
import type { Micros } from '../../sim/data/time.ts';
import type { Phase, Phases } from '../../sim/protocol/phases.ts';
import { causesOf } from '../forecast/causes.ts';
import type { Forecast } from '../forecast/forecast.ts';
import type { RecordedNote } from '../forecast/notes.ts';

const MAX_STOPS = 4;
const MAX_RECURRING_STOPS = 2;
/** A phase recurs if it happens this often, the last time in the final third of the forecast. */
const MIN_RECURRENCES = 3;
/** A server that takes a step this many gaps after the others needed a retransmission, which is worth a stop. */
const GAPS_TO_BE_LATE = 2;

/** The notes with which one or more servers take the same step. */
export interface Occurrence {
  readonly id: string;
  /** Null for a note that has a stop only because it is an outcome. */
  readonly phase: Phase<never> | null;
  readonly subject: string | number | null;
  readonly notes: [RecordedNote, ...RecordedNote[]];
  last: RecordedNote;
  /** When one of its servers takes another step about the same subject, which may undo this one. */
  readonly overtakenAtMicros?: Micros;
  /** Set after a lossy or slow network, or in a placed cluster: from this time on, the stage would contradict the step's caption. */
  readonly outdatedAtMicros?: Micros | undefined;
}

type Classification = Pick<Occurrence, 'id' | 'phase' | 'subject'>;

/** Returns a function that finds the phase and subject of a note. */
export const createClassifier = ({ skippedNotes = [], stops = {} }: Phases<never>) => {
  const byNote = new Map<string, readonly (readonly [string, Phase<never>])[]>(
    skippedNotes.map((id) => [id, []]),
  );
  for (const [id, phase] of Object.entries(stops))
    for (const note of phase.notes ?? [id])
      byNote.set(note, [...(byNote.get(note) ?? []), [id, phase]]);
  return (note: RecordedNote): Classification | null => {
    const listed = byNote.get(note.id);
    if (listed === undefined) {
      const { effect, id, operation, record } = note;
      const isStop = effect.outcome !== undefined && record.kind !== 'start' && effect.text !== '';
      return isStop ? { id, phase: null, subject: operation } : null;
    }
    const [id, phase] = listed.find(([, { when }]) => when?.(note) ?? true) ?? [];
    return id && phase ? { id, phase, subject: phase.subject?.(note) ?? null } : null;
  };
};

const gapOf = ({ phase }: Classification, { log }: Forecast): Micros =>
  phase?.gapMicros ?? log.delayMicros;

/** Groups notes into occurrences. One ends at a gap, when a server repeats the step, or when its messages start the next phase. */
const groupNotes = (
  notes: readonly RecordedNote[],
  phases: Phases<never>,
  forecast: Forecast,
): readonly Occurrence[] => {
  const classify = createClassifier(phases);
  const occurrences: Occurrence[] = [];
  const open = new Map<string, Occurrence>();
  const byEvent = new Map<number, Occurrence>();
  const closed = new Set<Occurrence>();
  for (const note of notes) {
    const found = classify(note);
    if (found === null) continue;
    const { cause, index } = note.record;
    const sender = forecast.records[cause - forecast.fromEvent];
    const earlier = byEvent.get(sender?.kind === 'diskDone' ? sender.cause : cause);
    if (earlier !== undefined && earlier.id !== found.id && found.phase !== null)
      closed.add(earlier);
    const key = `${found.id} ${found.subject}`;
    let current = open.get(key);
    if (
      current === undefined ||
      closed.has(current) ||
      note.atMicros - current.last.atMicros > gapOf(found, forecast) ||
      current.notes.some(
        ({ atMicros, node }) =>
          node === note.node && note.atMicros - atMicros > gapOf(found, forecast),
      )
    ) {
      current = { ...found, notes: [note], last: note };
      open.set(key, current);
      occurrences.push(current);
    } else if (found.phase !== null) {
      current.notes.push(note);
      current.last = note;
    }
    byEvent.set(index, current);
  }
  return occurrences;
};

/** Whether a chain of messages, with no timeout in it, leads from one occurrence to another. */
const triggers = (earlier: Occurrence, later: Occurrence, forecast: Forecast): boolean => {
  const events = new Set(earlier.notes.map(({ record }) => record.index));
  const link = causesOf(later.notes[0].record.index, forecast).find(
    ({ cause, kind }) => kind === 'timer' || events.has(cause),
  );
  return link !== undefined && link.kind !== 'timer';
};

/** Whether an occurrence only repeats an earlier one of its phase, or trails it. */
const isRepetition = (
  one: Occurrence,
  earlier: readonly Occurrence[],
  forecast: Forecast,
): boolean =>
  earlier.some(
    ({ last, notes, subject }) =>
      subject === one.subject &&
      (one.phase === null ||
        one.notes[0].atMicros - last.atMicros <= GAPS_TO_BE_LATE * gapOf(one, forecast) ||
        notes.some(({ node }) => one.notes.some((each) => each.node === node))),
  );

/** Chooses the occurrences of one phase that get a stop. `past` are those before the action. */
const selectOfPhase = (
  all: readonly Occurrence[],
  past: readonly Occurrence[],
  forecast: Forecast,
) => {
  const { fromMicros, untilMicros } = forecast;
  const lateMicros = untilMicros - (untilMicros - fromMicros) / 3;
  const late =
    all.length < MIN_RECURRENCES ? [] : all.filter(({ last }) => last.atMicros > lateMicros);
  const repeaters = new Set(late.flatMap(({ notes }) => notes.map(({ node }) => node)));
  const recurs = ({ notes }: Occurrence): boolean => notes.every(({ node }) => repeaters.has(node));
  // What was already recurring before the action is not its consequence.
  const isBackground = past.filter(recurs).length >= MAX_RECURRING_STOPS;
  const isRequested = ({ last }: Occurrence): boolean =>
    forecast.requests.some(
      ({ completedAtMicros, id }) =>
        id === last.operation && last.atMicros <= (completedAtMicros ?? untilMicros),
    );
  const selected: Occurrence[] = [];
  for (const [index, one] of all.entries()) {
    const limit = one.phase?.maxStops;
    if (selected.length >= (limit ?? MAX_STOPS) || one.last.atMicros > lateMicros) break;
    if (recurs(one)) {
      if (isBackground && !isRequested(one)) continue;
      if (selected.filter(recurs).length >= (limit ?? MAX_RECURRING_STOPS)) continue;
    }
    const previous = selected.at(-1);
    const isNextStep =
      one.phase !== null && previous !== undefined && triggers(previous, one, forecast);
    if (isNextStep || !isRepetition(one, all.slice(0, index), forecast)) selected.push(one);
  }
  return { selected, recurring: late.slice(0, 1).map(({ id }) => id) };
};

/** Adds the step that triggered a selected one, if its phase has no earlier stop: the campaign before a vote. */
const withTriggers = (
  selected: readonly Occurrence[],
  all: readonly Occurrence[],
  forecast: Forecast,
): readonly Occurrence[] =>
  selected.reduce((kept, one) => {
    const { atMicros, record } = one.notes[0];
    const sender = causesOf(record.cause, forecast).find(({ kind }) => kind !== 'diskDone');
    const trigger = all.find(
      ({ notes, phase }) => phase && notes.some((note) => note.record === sender),
    );
    return record.kind === 'deliver' &&
      trigger &&
      !kept.some(({ id, notes }) => id === trigger.id && notes[0].atMicros <= atMicros)
      ? kept.concat(trigger)
      : kept;
  }, selected);

/**
 * Orders occurrences by their last notes, but each after its causes. A cause that other servers take only after
 * the effect's instant is told without them.
 */
const inCausalOrder = (all: readonly Occurrence[], forecast: Forecast): readonly Occurrence[] => {
  const byIndex = (a: RecordedNote, b: RecordedNote): number =>
    forecast.notes.indexOf(a) - forecast.notes.indexOf(b);
  const pending = new Set(all.toSorted((a, b) => byIndex(a.last, b.last)));
  const ordered: Occurrence[] = [];
  const add = (one: Occurrence, untilMicros: Micros): void => {
    pending.delete(one);
    const [first, ...later] = one.notes;
    const kept = later.filter(({ atMicros }) => atMicros <= untilMicros);
    const last = kept.at(-1) ?? first;
    const chain = new Set(
      causesOf(first.record.index, forecast).slice(one.phase?.isNotedLate ? 1 : 0),
    );
    for (const other of pending)
      if (other.notes.some((note) => chain.has(note.record) && byIndex(note, first) < 0))
        add(other, last.atMicros);
    ordered.push({ ...one, notes: [first, ...kept], last });
  };
  for (const one of pending) add(one, one.last.atMicros);
  return ordered.sort((a, b) => a.last.atMicros - b.last.atMicros);
};

const withOvertaking = (one: Occurrence, all: readonly Occurrence[]): Occurrence => {
  const times = all
    .filter(
      ({ id, phase, subject }) =>
        phase && subject !== null && subject === one.subject && id !== one.id,
    )
    .flatMap(({ notes }) => notes)
    .filter(
      ({ atMicros, node }) =>
        atMicros > one.last.atMicros && one.notes.some((each) => each.node === node),
    )
    .map(({ atMicros }) => atMicros);
  return { ...one, overtakenAtMicros: Math.min(...times) };
};

/** Leaves out the notes of other traffic. After the user's own event in a process, that includes whatever timers set off. */
export const narratedNotes = ({
  fromEvent,
  log,
  notes,
  records,
}: Forecast): readonly RecordedNote[] => {
  const last = log.outcomes.findLast(({ action, event }) => action && event < fromEvent);
  const background = new Set<number>();
  const isMachineInput = records.some((each) => each.kind === 'timer' && each.isInput);
  if (last?.action?.intervention.kind === 'processEvent' && !isMachineInput)
    for (const { record } of notes)
      if (
        (record.kind === 'timer' && record.timer !== 'processEvent') ||
        background.has(record.cause)
      )
        background.add(record.index);
  return notes.filter(
    ({ operation, record }) =>
      !background.has(record.index) && (operation === null || !log.traffic.has(operation)),
  );
};

/** Finds the occurrences from an event on that get a stop, in order, the events that they stand for, and the phases that never cease. */
export const findOccurrences = (
  phases: Phases<never>,
  forecast: Forecast,
  fromEvent: number,
): {
  readonly occurrences: readonly Occurrence[];
  readonly events: ReadonlySet<number>;
  readonly recurring: readonly string[];
} => {
  const notes = narratedNotes(forecast);
  const past = groupNotes(
    notes.filter(({ record }) => record.index < forecast.fromEvent),
    phases,
    forecast,
  );
  const ahead = groupNotes(
    notes.filter(({ record }) => record.index >= fromEvent),
    phases,
    forecast,
  );
  const results = groupBy(ahead, ({ id }) => id).map((all) =>
    selectOfPhase(
      all,
      past.filter(({ id }) => id === all[0]?.id),
      forecast,
    ),
  );
  const chosen = withTriggers(
    results.flatMap(({ selected }) => selected),
    ahead,
    forecast,
  );
  return {
    occurrences: inCausalOrder(chosen, forecast).map((one) => withOvertaking(one, ahead)),
    events: new Set(chosen.flatMap((one) => one.notes.map(({ record }) => record.index))),
    recurring: results.flatMap(({ recurring }) => recurring),
  };
};
