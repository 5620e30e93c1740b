import { sum } from '../../sim/data/arithmetic.ts';
import { isServerId } from '../../sim/data/identifiers.ts';
import type { NoteEffect } from '../../sim/machine/effect.ts';
import type { EmittedNote } from '../../sim/protocol/phases.ts';
import { isErased } from '../../sim/protocol/unsaved-steps.ts';
import type { NodeView } from '../../sim/protocol/world-view.ts';
import type { EventRecord } from '../../sim/run/record.ts';

/**
 * A note that a server emitted, with its event. Its state and data are typed `never`, because only the protocol knows
 * their types.
 */
export interface RecordedNote extends EmittedNote<never, never> {
  readonly effect: NoteEffect;
  readonly record: EventRecord;
}

/** Returns the notes that a server emitted in one event. */
export const notesOfEvent = (record: EventRecord): readonly RecordedNote[] => {
  const { after, atMicros, effects, node, operation } = record;
  const notes: RecordedNote[] = [];
  if (node === null || after === null || !isServerId(node)) return notes;
  const server = after.context as never;
  const before = (record.before ?? after).context as never;
  for (const effect of effects) {
    if (effect.kind !== 'note') continue;
    const id = effect.id ?? effect.outcome ?? '';
    const data = (effect.data ?? {}) as never;
    notes.push({ id, node, data, atMicros, operation, before, server, effect, record });
  }
  return notes;
};

/** A cached filter result: the notes that pass a test, among the first `readCount` of a list. */
interface Selection {
  readonly notes: RecordedNote[];
  readCount: number;
  readonly version: number;
}

const selections = new WeakMap<readonly RecordedNote[], Map<string, Selection>>();

/**
 * Filters a list that may grow between calls. Results are cached by `name` and `version`, so each note is tested only
 * once.
 */
const select = (
  notes: readonly RecordedNote[],
  name: string,
  version: number,
  passes: (note: RecordedNote) => boolean,
): readonly RecordedNote[] => {
  const known = selections.get(notes) ?? new Map<string, Selection>();
  const last = known.get(name);
  const selection = last?.version === version ? last : { notes: [], readCount: 0, version };
  selections.set(notes, known.set(name, selection));
  for (const note of notes.slice(selection.readCount)) if (passes(note)) selection.notes.push(note);
  selection.readCount = Math.max(selection.readCount, notes.length);
  return selection.notes;
};

/**
 * Returns the notes with some IDs, from a list that may grow. The result is cached, because the protocol asks for the
 * same IDs for every request.
 */
export const notesWithIds = (
  notes: readonly RecordedNote[],
  ids: readonly string[],
): readonly RecordedNote[] => select(notes, ids.join(), 0, ({ id }) => ids.includes(id));

/** Returns the notes whose steps were not undone by a crash before they reached the disk, from a list that may grow. */
export const withoutErasedNotes = (
  notes: readonly RecordedNote[],
  servers: readonly NodeView[],
): readonly RecordedNote[] => {
  const crashCount = sum(servers.map(({ unsaved }) => unsaved?.length ?? 0));
  return crashCount === 0
    ? notes
    : select(notes, '', crashCount, ({ record }) => !isErased(servers, record));
};

/** Returns the number of notes before an event, by bisection. */
const countBefore = (notes: readonly RecordedNote[], event: number): number => {
  let [low, high] = [0, notes.length];
  while (low < high) {
    const middle = (low + high) >>> 1;
    if ((notes[middle]?.record.index ?? event) < event) low = middle + 1;
    else high = middle;
  }
  return low;
};

/**
 * Returns the notes of the events from `fromEvent` up to but not including `untilEvent`. The list must be in event
 * order.
 */
export const notesBetween = (
  notes: readonly RecordedNote[],
  fromEvent: number,
  untilEvent: number,
): readonly RecordedNote[] =>
  notes.slice(countBefore(notes, fromEvent), countBefore(notes, untilEvent));
