import { majorityOf } from '../../../kit/replica/quorum.ts';
import type { Servers } from './register.ts';

/** A counter and the server that assigned it. */
type Stamp = readonly [number, number];
type Copy = { readonly stamp: Stamp; readonly value: string };

type Inner =
  | { readonly type: 'query' | 'recorded'; readonly of: number }
  | ({ readonly type: 'queried' | 'record'; readonly of: number } & Copy);

interface Phase {
  readonly of: number;
  readonly client: number;
  /** The value to write, or null for a read. In the second phase, the value that was read. */
  readonly value: string | null;
  /** By server: its reply in the query phase, or its acknowledgement in the second phase. */
  readonly answers: readonly (Copy | null)[];
  readonly kind: 'asks' | 'records';
}

interface State extends Copy {
  readonly phase: Phase | null;
}

const isLater = ([a, by]: Stamp, [b, other]: Stamp): boolean => a > b || (a === b && by > other);

/**
 * The register of Attiya, Bar-Noy and Dolev, modelled as in stateright
 * (examples/linearizable-register.rs). Each server handles one operation at a time.
 */
export const abdServers = (count: number): Servers<State, Inner> => {
  const others = (server: number) =>
    Array.from({ length: count }, (_, other) => other).filter((other) => other !== server);
  const none: Phase['answers'] = Array.from({ length: count }, () => null);
  /** A placeholder for an acknowledgement in the second phase. */
  const yes: Copy = { stamp: [0, 0], value: '' };
  const heard = (answers: Phase['answers']): number =>
    answers.filter((answer) => answer !== null).length;
  return {
    count,
    first: (server) => ({ stamp: [0, server], value: '', phase: null }),
    take: (server, state, from, message, send) => {
      const { phase, stamp, value } = state;
      switch (message.type) {
        case 'put':
        case 'get': {
          if (phase !== null) return null;
          for (const other of others(server)) send(other, { type: 'query', of: message.id });
          const answers = none.with(server, { stamp, value });
          const wanted = message.type === 'put' ? message.value : null;
          const begun = {
            of: message.id,
            client: from,
            value: wanted,
            answers,
            kind: 'asks',
          } as const;
          return { ...state, phase: begun };
        }
        case 'query':
          send(from, { type: 'queried', of: message.of, stamp, value });
          return state;
        case 'queried': {
          if (phase?.kind !== 'asks' || phase.of !== message.of) return null;
          const copy: Copy = { stamp: message.stamp, value: message.value };
          const answers = phase.answers.with(from, copy);
          if (heard(answers) < majorityOf(count)) return { ...state, phase: { ...phase, answers } };
          const latest = answers.reduce<Copy>(
            (a, b) => (b !== null && isLater(b.stamp, a.stamp) ? b : a),
            { stamp: [-1, 0], value: '' },
          );
          const chosen: Copy =
            phase.value === null
              ? latest
              : { stamp: [latest.stamp[0] + 1, server], value: phase.value };
          for (const other of others(server))
            send(other, { type: 'record', of: phase.of, ...chosen });
          return {
            ...(isLater(chosen.stamp, stamp) ? chosen : { stamp, value }),
            phase: {
              ...phase,
              kind: 'records',
              value: phase.value === null ? latest.value : null,
              answers: none.with(server, yes),
            },
          };
        }
        case 'record':
          send(from, { type: 'recorded', of: message.of });
          return isLater(message.stamp, stamp)
            ? { stamp: message.stamp, value: message.value, phase }
            : state;
        case 'recorded': {
          if (phase?.kind !== 'records' || phase.of !== message.of) return null;
          if (phase.answers[from] !== null) return null;
          const answers = phase.answers.with(from, yes);
          if (heard(answers) < majorityOf(count)) return { ...state, phase: { ...phase, answers } };
          const id = phase.of;
          send(
            phase.client,
            phase.value === null
              ? { type: 'putOk', id }
              : { type: 'getOk', id, value: phase.value },
          );
          return { ...state, phase: null };
        }
        default:
          return null;
      }
    },
  };
};
