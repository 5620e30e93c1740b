import { defineNotes, formatCount, formatThreshold } from '../../../kit/internal.ts';
import { type Broadcast, formatBroadcast } from '../algorithm/state.ts';

/** The messages that match a broadcast's value, and the threshold that applies to them. */
export interface Count extends Broadcast {
  readonly count: number;
  readonly threshold: number;
}

const compare = ({ count, threshold }: Count): string => formatThreshold(count, threshold);

/** Emits one of the protocol's notes. */
export const note = defineNotes({
  broadcast: { important: true, text: ({ value }: Broadcast) => `starts a broadcast of ${value}` },
  echo: {
    text: ({ sender, value }: Broadcast) => `echoes ${value}, the first value from ${sender}`,
  },
  'await-echoes': { values: compare },
  ready: {
    quorum: ['echo'],
    rule: 'bracha-broadcast/echo-quorum',
    text: ({ threshold, value }: Count) =>
      `sends READY ${value} after ${formatCount(threshold, 'matching ECHO')}`,
    values: compare,
  },
  amplified: {
    rule: 'bracha-broadcast/amplify',
    text: ({ threshold, value }: Count) =>
      `sends READY ${value} after ${formatCount(threshold, 'matching READY')}`,
    values: compare,
    callout: 'f + 1 READYs suffice',
  },
  'await-readies': { values: compare },
  delivered: {
    quorum: ['ready'],
    rule: 'bracha-broadcast/delivery-quorum',
    outcome: 'committed',
    label: ({ value }: Broadcast) => `${value} delivered`,
    text: (broadcast: Broadcast) => `delivers ${broadcast.value} as ${formatBroadcast(broadcast)}`,
    values: compare,
  },
});
