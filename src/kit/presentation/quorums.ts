import type { NodeId } from '../../sim/data/identifiers.ts';
import type {
  Acceptance,
  Count,
  QuorumPair,
  QuorumPairing,
  QuorumProgress,
} from '../../sim/protocol/quorums.ts';
import type { NodeState } from '../../sim/run/record.ts';
import type { DataById } from './notes.ts';

type Completion<Server, Data> = (
  data: Data,
  server: Server,
  before: Server,
) => QuorumProgress | null;

interface TypedPairing<Server, Emit> extends Pick<QuorumPairing, 'canDecide'> {
  readonly pairs: readonly QuorumPair[];
  readonly pending: (server: Server) => readonly QuorumProgress[];
  /** The quorums that notes complete, by note ID. */
  readonly completed: {
    readonly [Id in keyof DataById<Emit>]?: Completion<Server, DataById<Emit>[Id]>;
  };
  readonly accepted?: (server: Server, before: Server | null) => readonly Acceptance[];
}

/** Returns the count of a quorum of `needed` voters. Replies from other servers are left out. */
export const countAmong = (
  voters: readonly NodeId[],
  needed: number,
  replied: readonly NodeId[],
): Count => ({
  have: voters.filter((id) => replied.includes(id)),
  needed,
  total: voters.length,
  of: voters,
});

/** Declares a protocol's quorums in terms of its own state and notes. */
export const defineQuorums = <Server, Emit>(
  read: (state: NodeState) => Server | null,
  { accepted, completed, pending, ...rest }: TypedPairing<Server, Emit>,
): QuorumPairing => {
  // A completion receives only the data of the note that it is listed under.
  const completions = completed as Readonly<Record<string, Completion<Server, unknown>>>;
  return {
    ...rest,
    pending: (state) => {
      const server = read(state);
      return server === null ? [] : pending(server);
    },
    completed: ({ data, id = '' }, before, after) => {
      const [earlier, server] = [read(before), read(after)];
      return (earlier && server && completions[id]?.(data, server, earlier)) ?? null;
    },
    ...(accepted && {
      accepted: (before, after) => {
        const server = read(after);
        return server === null ? [] : accepted(server, before && read(before));
      },
    }),
  };
};
