import type { NodeId } from '../../kit/internal.ts';
import { byzantineLimit, type Votes, votersFor } from '../families/agreement/votes.ts';

/** The message types of Bracha's reliable broadcast. */
export type BrachaType = 'initial' | 'echo' | 'ready';

/** One server's state in one broadcast. The votes include its own. */
export interface BrachaInstance {
  readonly echoes: Votes;
  readonly readies: Votes;
  readonly delivered: string | null;
}

/** The state before the first message. */
export const newBrachaInstance: BrachaInstance = { echoes: {}, readies: {}, delivered: null };

/** The matching ECHOs or READYs that make a server send READY, and the READYs that make it deliver. */
export interface BrachaThresholds {
  readonly echo: number;
  readonly amplify: number;
  readonly deliver: number;
}

/** Returns the thresholds for a cluster size. */
export const brachaThresholds = (servers: number): BrachaThresholds => {
  const faults = byzantineLimit(servers);
  return {
    echo: Math.floor((servers + faults) / 2) + 1,
    amplify: faults + 1,
    deliver: 2 * faults + 1,
  };
};

/**
 * Handles one message of Bracha's broadcast. Returns the new state, and the messages to send to all
 * peers with the same value. The caller checks that INITIAL comes from the broadcast's sender.
 */
export const stepBracha = (
  instance: BrachaInstance,
  {
    from,
    to: self,
    type,
    value,
  }: {
    readonly from: NodeId;
    readonly to: NodeId;
    readonly type: BrachaType;
    readonly value: string;
  },
  thresholds: BrachaThresholds,
): { readonly instance: BrachaInstance; readonly sends: readonly BrachaType[] } => {
  let { echoes, readies, delivered } = instance;
  const sends: BrachaType[] = [];
  const count = (votes: Votes): number => votersFor(votes, value).length;
  if (type === 'echo' && !(from in echoes)) echoes = { ...echoes, [from]: value };
  if (type === 'ready' && !(from in readies)) readies = { ...readies, [from]: value };

  if (type === 'initial' && !(self in echoes)) {
    echoes = { ...echoes, [self]: value };
    sends.push('echo');
  }
  if (
    !(self in readies) &&
    (count(echoes) >= thresholds.echo || count(readies) >= thresholds.amplify)
  ) {
    readies = { ...readies, [self]: value };
    sends.push('ready');
  }
  if (delivered === null && count(readies) >= thresholds.deliver) delivered = value;
  return { instance: { echoes, readies, delivered }, sends };
};
