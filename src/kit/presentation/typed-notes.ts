import type { NodeId } from '../../sim/data/identifiers.ts';
import type { ClusterView, EmittedNote, Phase, Sentence } from '../../sim/protocol/phases.ts';
import type { DataById } from './notes.ts';

type IdOf<Emit> = keyof DataById<Emit> & string;

/** An emitted note with one of these IDs, and the data that `defineNotes` requires for it. */
export type NoteOf<Server, Emit, Id extends IdOf<Emit>> = {
  [Each in Id]: Omit<EmittedNote<Server, DataById<Emit>[Each]>, 'id'> & { readonly id: Each };
}[Id];

/** A `PhaseStep` made of such notes. */
export type StepOf<Note extends { readonly server: unknown }> = Note & {
  readonly nodes: readonly NodeId[];
  readonly notes: readonly Note[];
  readonly cluster: ClusterView<Note['server']>;
};

interface TypedPhase<Note extends { readonly server: unknown }>
  extends Omit<Phase, 'failure' | 'notes' | 'reason' | 'sentence' | 'subject' | 'text' | 'when'> {
  readonly failure?: (nodes: readonly NodeId[], note: Note) => readonly [string, string] | null;
  readonly reason?: (note: Note) => string | boolean;
  readonly when?: (note: Note) => boolean;
  readonly subject?: (note: Note) => string | number;
  readonly sentence: (step: StepOf<Note>) => Sentence | null;
}

/** Returns a function that defines a phase from the IDs of its notes, which determine the type of its data. */
export const phaseBuilder =
  <Server, Emit>() =>
  <Id extends IdOf<Emit>>(
    notes: readonly Id[],
    definition: NoInfer<TypedPhase<NoteOf<Server, Emit, Id>>>,
  ): Phase<Server> => {
    // A phase receives only the notes that it lists.
    const phase = definition as unknown as Omit<Phase<Server>, 'text'>;
    return { ...phase, notes, text: (step) => phase.sentence?.(step)?.text ?? null };
  };

/** A form of `ClusterView.notes` in which the IDs determine the type of the data. */
export type NoteReader<Server, Emit> = <Id extends IdOf<Emit>>(
  cluster: ClusterView<Server>,
  ...ids: readonly Id[]
) => readonly NoteOf<Server, Emit, Id>[];

/** Returns a cluster's notes with these IDs. Assign it to a `NoteReader`, which supplies their type. */
export const readNotes = (cluster: ClusterView, ...ids: readonly string[]): readonly never[] =>
  cluster.notes(...ids) as readonly never[];

/** Returns the servers of a step that agree with its last note in some respect, so that one sentence is true of all. */
export const alike = <Note extends { readonly node: NodeId }>(
  { nodes, notes }: { readonly nodes: readonly NodeId[]; readonly notes: readonly Note[] },
  keyOf: (note: Note) => unknown,
): readonly NodeId[] => {
  const keys = notes.map((note) => JSON.stringify(keyOf(note)));
  return nodes.filter((id) =>
    notes.some(({ node }, index) => node === id && keys[index] === keys.at(-1)),
  );
};
