import { groupBy } from '../../check/replicas/difference.ts';
import type { Micros } from '../../sim/data/time.ts';
import type { Phase, Phases } from '../../sim/protocol/phases.ts';
import { causalChainOf } from '../lookahead/causes.ts';
import type { Lookahead } from '../lookahead/lookahead.ts';
import type { RecordedNote } from '../lookahead/notes.ts';

const MAX_STOPS = 4;
const MAX_RECURRING_STOPS = 2;
/**
 * A phase counts as recurring if it happens at least this many times, and the last time is in the final third of the
 * lookahead.
 */
const MIN_RECURRENCES = 3;
/**
 * If a server takes a step more than this many gaps (see `gapOf`) after the others, it needed a retransmission, and its
 * step gets a separate stop.
 */
const GAPS_TO_BE_LATE = 2;

/**
 * One occurrence of a phase: the notes that one or more servers emit as they take the same step. It can become a stop,
 * a moment at which Next pauses.
 */
export interface PhaseOccurrence {
  readonly id: string;
  /**
   * Null for a note that belongs to no phase, and gets a stop only because it reports an outcome such as an election.
   */
  readonly phase: Phase<never> | null;
  readonly subject: string | number | null;
  readonly notes: [RecordedNote, ...RecordedNote[]];
  last: RecordedNote;
  /**
   * The time at which one of these servers takes a different step about the same subject (ballot, entry or
   * transaction), which may undo this step.
   */
  readonly overtakenAtMicros?: Micros;
  /**
   * The time from which the stage would contradict this step's caption. Set only after a lossy or slow network, or in a
   * cluster with regions.
   */
  readonly outdatedAtMicros?: Micros | undefined;
}

type Classification = Pick<PhaseOccurrence, 'id' | 'phase' | 'subject'>;

/**
 * Returns a function that finds a note's phase and subject (its ballot, entry or transaction). That function returns
 * null for a note that gets no stop.
 */
export const createNoteClassifier = ({ skippedNotes = [], stops = {} }: Phases<never>) => {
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

const gapOf = ({ phase }: Classification, { log }: Lookahead): Micros =>
  phase?.gapMicros ?? log.delayMicros;

/**
 * Groups notes into occurrences. An occurrence ends after a gap in time, when a server repeats the step, or when the
 * step's messages start the next phase.
 */
const groupNotes = (
  notes: readonly RecordedNote[],
  phases: Phases<never>,
  lookahead: Lookahead,
): readonly PhaseOccurrence[] => {
  const classify = createNoteClassifier(phases);
  const occurrences: PhaseOccurrence[] = [];
  const open = new Map<string, PhaseOccurrence>();
  const byEvent = new Map<number, PhaseOccurrence>();
  const closed = new Set<PhaseOccurrence>();
  for (const note of notes) {
    const found = classify(note);
    if (found === null) continue;
    const { cause, index } = note.record;
    const sender = lookahead.records[cause - lookahead.fromEvent];
    const earlier = byEvent.get(sender?.kind === 'diskDone' ? sender.cause : cause);
    if (earlier !== undefined && earlier.id !== found.id && found.phase !== null)
      closed.add(earlier);
    const key = `${found.id} ${found.subject}`;
    let current = open.get(key);
    if (
      current === undefined ||
      closed.has(current) ||
      note.atMicros - current.last.atMicros > gapOf(found, lookahead) ||
      current.notes.some(
        ({ atMicros, node }) =>
          node === note.node && note.atMicros - atMicros > gapOf(found, lookahead),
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

/** Whether a chain of messages, with no timeout in it, leads from the `earlier` occurrence to the `later` one. */
const triggers = (
  earlier: PhaseOccurrence,
  later: PhaseOccurrence,
  lookahead: Lookahead,
): boolean => {
  const events = new Set(earlier.notes.map(({ record }) => record.index));
  const link = causalChainOf(later.notes[0].record.index, lookahead).find(
    ({ cause, kind }) => kind === 'timer' || events.has(cause),
  );
  return link !== undefined && link.kind !== 'timer';
};

/**
 * Whether an occurrence adds nothing to an earlier one of the same phase and subject: a server repeats its step, or
 * takes the step only slightly later than the others.
 */
const isRepetition = (
  one: PhaseOccurrence,
  earlier: readonly PhaseOccurrence[],
  lookahead: Lookahead,
): boolean =>
  earlier.some(
    ({ last, notes, subject }) =>
      subject === one.subject &&
      (one.phase === null ||
        one.notes[0].atMicros - last.atMicros <= GAPS_TO_BE_LATE * gapOf(one, lookahead) ||
        notes.some(({ node }) => one.notes.some((each) => each.node === node))),
  );

/**
 * Chooses which occurrences of one phase get a stop, and reports whether the phase keeps recurring. `past` has its
 * occurrences before the action.
 */
const selectOfPhase = (
  all: readonly PhaseOccurrence[],
  past: readonly PhaseOccurrence[],
  lookahead: Lookahead,
) => {
  const { fromMicros, untilMicros } = lookahead;
  const lateMicros = untilMicros - (untilMicros - fromMicros) / 3;
  const late =
    all.length < MIN_RECURRENCES ? [] : all.filter(({ last }) => last.atMicros > lateMicros);
  const repeaters = new Set(late.flatMap(({ notes }) => notes.map(({ node }) => node)));
  const recurs = ({ notes }: PhaseOccurrence): boolean =>
    notes.every(({ node }) => repeaters.has(node));
  // A phase that was already recurring before the action is not a consequence of the action.
  const isBackground = past.filter(recurs).length >= MAX_RECURRING_STOPS;
  const isRequested = ({ last }: PhaseOccurrence): boolean =>
    lookahead.requests.some(
      ({ completedAtMicros, id }) =>
        id === last.operation && last.atMicros <= (completedAtMicros ?? untilMicros),
    );
  const selected: PhaseOccurrence[] = [];
  for (const [index, one] of all.entries()) {
    const limit = one.phase?.maxStops;
    if (selected.length >= (limit ?? MAX_STOPS) || one.last.atMicros > lateMicros) break;
    if (recurs(one)) {
      if (isBackground && !isRequested(one)) continue;
      if (selected.filter(recurs).length >= (limit ?? MAX_RECURRING_STOPS)) continue;
    }
    const previous = selected.at(-1);
    const isNextStep =
      one.phase !== null && previous !== undefined && triggers(previous, one, lookahead);
    if (isNextStep || !isRepetition(one, all.slice(0, index), lookahead)) selected.push(one);
  }
  return { selected, recurring: late.slice(0, 1).map(({ id }) => id) };
};

/**
 * Adds the step that triggered each selected step, unless that step's phase already has an earlier stop. For example, a
 * vote needs the start of its election.
 */
const withTriggers = (
  selected: readonly PhaseOccurrence[],
  all: readonly PhaseOccurrence[],
  lookahead: Lookahead,
): readonly PhaseOccurrence[] =>
  selected.reduce((kept, one) => {
    const { atMicros, record } = one.notes[0];
    const sender = causalChainOf(record.cause, lookahead).find(({ kind }) => kind !== 'diskDone');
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
 * Orders occurrences by the time of their last notes, but puts each after its causes. If some servers take the causing
 * step only after its effect, their notes are removed from the cause.
 */
const inCausalOrder = (
  all: readonly PhaseOccurrence[],
  lookahead: Lookahead,
): readonly PhaseOccurrence[] => {
  const byIndex = (a: RecordedNote, b: RecordedNote): number =>
    lookahead.notes.indexOf(a) - lookahead.notes.indexOf(b);
  const pending = new Set(all.toSorted((a, b) => byIndex(a.last, b.last)));
  const ordered: PhaseOccurrence[] = [];
  const add = (one: PhaseOccurrence, untilMicros: Micros): void => {
    pending.delete(one);
    const [first, ...later] = one.notes;
    const kept = later.filter(({ atMicros }) => atMicros <= untilMicros);
    const last = kept.at(-1) ?? first;
    const chain = new Set(
      causalChainOf(first.record.index, lookahead).slice(one.phase?.isNotedLate ? 1 : 0),
    );
    for (const other of pending)
      if (other.notes.some((note) => chain.has(note.record) && byIndex(note, first) < 0))
        add(other, last.atMicros);
    ordered.push({ ...one, notes: [first, ...kept], last });
  };
  for (const one of pending) add(one, one.last.atMicros);
  return ordered.sort((a, b) => a.last.atMicros - b.last.atMicros);
};

const withOvertaking = (one: PhaseOccurrence, all: readonly PhaseOccurrence[]): PhaseOccurrence => {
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

/**
 * Returns a lookahead's notes without those of background traffic. If the user's last action was a `processEvent`,
 * whatever timers set off also counts as background.
 */
export const withoutBackgroundTrafficNotes = ({
  fromEvent,
  log,
  notes,
  records,
}: Lookahead): readonly RecordedNote[] => {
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

/**
 * Finds the occurrences from `fromEvent` on that get a stop, in order. Also returns the indices of the events that they
 * cover, and the IDs of the phases that keep recurring.
 */
export const findPhaseOccurrences = (
  phases: Phases<never>,
  lookahead: Lookahead,
  fromEvent: number,
): {
  readonly occurrences: readonly PhaseOccurrence[];
  readonly events: ReadonlySet<number>;
  readonly recurring: readonly string[];
} => {
  const notes = withoutBackgroundTrafficNotes(lookahead);
  const past = groupNotes(
    notes.filter(({ record }) => record.index < lookahead.fromEvent),
    phases,
    lookahead,
  );
  const ahead = groupNotes(
    notes.filter(({ record }) => record.index >= fromEvent),
    phases,
    lookahead,
  );
  const results = groupBy(ahead, ({ id }) => id).map((all) =>
    selectOfPhase(
      all,
      past.filter(({ id }) => id === all[0]?.id),
      lookahead,
    ),
  );
  const chosen = withTriggers(
    results.flatMap(({ selected }) => selected),
    ahead,
    lookahead,
  );
  return {
    occurrences: inCausalOrder(chosen, lookahead).map((one) => withOvertaking(one, ahead)),
    events: new Set(chosen.flatMap((one) => one.notes.map(({ record }) => record.index))),
    recurring: results.flatMap(({ recurring }) => recurring),
  };
};
