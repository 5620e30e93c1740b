import type { NodeId } from '../../sim/data/identifiers.ts';
import type { NoteEffect } from '../../sim/machine/effect.ts';
import type { Candidacy, Election, Refusal } from '../../sim/protocol/election.ts';
import type { NodeState } from '../../sim/run/record.ts';
import type { DataById } from '../presentation/notes.ts';

type ByNoteId<Emit, Result> = {
  readonly [Id in keyof DataById<Emit>]?: (data: DataById<Emit>[Id], note: NoteEffect) => Result;
};

interface TypedElection<Server, Emit> extends Pick<Election, 'supportWords'> {
  readonly candidacy: (server: Server) => Candidacy | null;
  readonly supported: (server: Server, voted: NodeId | null) => NodeId | null;
  /** The candidate of each note that records a vote. */
  readonly votes?: ByNoteId<Emit, NodeId>;
  /** The reason in each note that records a refusal. */
  readonly refusals?: ByNoteId<Emit, Refusal | null>;
}

/** A reader receives only the data of the note that it is listed under. */
const readerOf =
  <Result>(readers: object) =>
  (note: NoteEffect): Result | null =>
    (readers as Readonly<Record<string, (data: unknown, note: NoteEffect) => Result>>)[
      note.id ?? ''
    ]?.(note.data, note) ?? null;

/** Declares a protocol's election in terms of its own state and notes. */
export const defineElection = <Server, Emit = never>(
  read: (state: NodeState) => Server | null,
  { candidacy, refusals, supported, supportWords, votes }: TypedElection<Server, Emit>,
): Election => ({
  supportWords,
  candidacy(state) {
    const server = read(state);
    return server === null ? null : candidacy(server);
  },
  supported(state, voted) {
    const server = read(state);
    return server === null ? null : supported(server, voted);
  },
  voteIn: readerOf<NodeId>(votes ?? {}),
  refusalIn: readerOf<Refusal>(refusals ?? {}),
});
