import { majorityOf } from '../../../kit/replica/quorum.ts';
import type { Servers } from './register.ts';

/** A round and its leader. */
type Ballot = readonly [number, number];

/** A client's request: its ID, the client and the value to write. */
type Proposal = readonly [id: number, client: number, value: string];
type Accepted = { readonly ballot: Ballot; readonly proposal: Proposal };

type Inner =
  | { readonly type: 'prepare' | 'accepted'; readonly ballot: Ballot }
  | { readonly type: 'prepared'; readonly ballot: Ballot; readonly last: Accepted | null }
  | ({ readonly type: 'accept' | 'decided' } & Accepted);

interface State {
  readonly ballot: Ballot;
  readonly proposal: Proposal | null;
  /**
   * The promises received, each with the value accepted earlier, and the servers that have
   * accepted.
   */
  readonly promises: readonly (readonly [number, Accepted | null])[];
  readonly accepts: readonly number[];
  readonly accepted: Accepted | null;
  readonly isDecided: boolean;
}

const compare = ([a, by]: Ballot, [b, other]: Ballot): number => a - b || by - other;

/**
 * Single-decree Paxos, modelled as in stateright (examples/paxos.rs): the server that receives a write
 * leads a ballot.
 */
export const paxosServers = (count: number): Servers<State, Inner> => {
  const others = (server: number) =>
    Array.from({ length: count }, (_, other) => other).filter((other) => other !== server);
  return {
    count,
    first: () => ({
      ballot: [0, 0],
      proposal: null,
      promises: [],
      accepts: [],
      accepted: null,
      isDecided: false,
    }),
    take: (server, state, from, message, send) => {
      const { accepted, accepts, ballot, isDecided, promises, proposal } = state;
      const tellAll = (inner: Inner): void => {
        for (const other of others(server)) send(other, inner);
      };
      if (isDecided) {
        if (message.type !== 'get' || accepted === null) return null;
        send(from, { type: 'getOk', id: message.id, value: accepted.proposal[2] });
        return state;
      }
      switch (message.type) {
        case 'put': {
          if (proposal !== null) return null;
          const own: Ballot = [ballot[0] + 1, server];
          tellAll({ type: 'prepare', ballot: own });
          return {
            ...state,
            ballot: own,
            proposal: [message.id, from, message.value],
            promises: [[server, accepted]],
            accepts: [],
          };
        }
        case 'prepare':
          if (compare(ballot, message.ballot) >= 0) return null;
          send(from, { type: 'prepared', ballot: message.ballot, last: accepted });
          return { ...state, ballot: message.ballot };
        case 'prepared': {
          if (compare(ballot, message.ballot) !== 0) return null;
          const heard = [
            ...promises.filter(([by]) => by !== from),
            [from, message.last] as const,
          ].sort(([a], [b]) => a - b);
          if (heard.length !== majorityOf(count)) return { ...state, promises: heard };
          const highest = heard
            .flatMap(([, last]) => last ?? [])
            .sort((a, b) => compare(b.ballot, a.ballot))[0];
          const chosen = highest?.proposal ?? proposal;
          if (chosen === null) throw new Error('Nobody has asked for anything.');
          tellAll({ type: 'accept', ballot, proposal: chosen });
          return {
            ...state,
            promises: heard,
            proposal: chosen,
            accepted: { ballot, proposal: chosen },
            accepts: [...accepts.filter((by) => by !== server), server].sort(),
          };
        }
        case 'accept':
          if (compare(ballot, message.ballot) > 0) return null;
          send(from, { type: 'accepted', ballot: message.ballot });
          return {
            ...state,
            ballot: message.ballot,
            accepted: { ballot: message.ballot, proposal: message.proposal },
          };
        case 'accepted': {
          if (compare(ballot, message.ballot) !== 0) return null;
          const by = [...accepts.filter((each) => each !== from), from].sort();
          if (by.length !== majorityOf(count) || proposal === null)
            return { ...state, accepts: by };
          tellAll({ type: 'decided', ballot, proposal });
          send(proposal[1], { type: 'putOk', id: proposal[0] });
          return { ...state, accepts: by, isDecided: true };
        }
        case 'decided':
          return {
            ...state,
            ballot: message.ballot,
            accepted: { ballot: message.ballot, proposal: message.proposal },
            isDecided: true,
          };
        default:
          return null;
      }
    },
  };
};
