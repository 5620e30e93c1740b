import {
  defineChangeableNotes,
  formatList,
  formatThreshold,
  type NodeId,
  type RequestId,
} from '../../../kit/internal.ts';
import { type Copy, formatCopy, formatTimestamp, type Timestamp } from '../algorithm/timestamps.ts';

/** An operation in progress, and the number of replies that its phase needs. */
export interface Phase {
  readonly operation: {
    readonly request: RequestId;
    readonly key: string;
    readonly write: string | null | undefined;
    readonly phase: 'query' | 'record';
    readonly answered: readonly NodeId[];
    readonly copy: Copy;
  };
  readonly quorum: number;
}
type Progress = Pick<Phase, 'operation'>;

interface Comparison {
  readonly received: Timestamp;
  readonly own: Timestamp;
}

const writeText = ({ operation: { key, write } }: Progress): string => `${key}=${write ?? 'none'}`;
const copyText = ({ operation: { key, copy } }: Progress): string => formatCopy(key, copy);
const quorumText = ({ operation }: Progress): string => formatList(operation.answered);
const tally = ({ operation: { answered }, quorum }: Phase): string =>
  formatThreshold(answered.length, quorum);
const replyText = (data: Progress): string =>
  `replies to ${data.operation.request.client}, because ${quorumText(data)} acknowledged ${copyText(data)}`;

/** Emits one of the protocol's notes. */
export const note = defineChangeableNotes({
  redirect: {},
  'ignore-request': {},
  'repeat-write': {},
  query: {
    text: '',
    fact: ({ operation }: Progress) => `sends QUERY ${operation.key} to the other replicas`,
  },
  report: {
    values: ({ key, copy }: { key: string; copy: Copy }) => formatCopy(key, copy),
    fact: ({ key, copy }: { key: string; copy: Copy }) => `reports ${formatCopy(key, copy)}`,
  },
  'await-values': { values: tally },
  'write-recorded': {
    quorum: ['queryReply'],
    rule: 'abd/query-first',
    text: (data: Progress & { readonly stamp: Timestamp }) =>
      data.operation.answered.length > 1
        ? `writes ${writeText(data)} with timestamp ${formatTimestamp(data.stamp)}, which is higher than any reported by ${quorumText(data)}`
        : `writes ${writeText(data)} with timestamp ${formatTimestamp(data.stamp)}, without querying another replica`,
    values: ({ stamp }: { readonly stamp: Timestamp }) => `t = ${formatTimestamp(stamp)}`,
    fact: (data: Progress & { readonly stamp: Timestamp }) =>
      `writes ${writeText(data)} with timestamp ${formatTimestamp(data.stamp)}`,
  },
  'return-without-write-back': {
    quorum: ['queryReply'],
    section: 'the reader',
    text: (data: Progress) =>
      `returns ${copyText(data)} to ${data.operation.request.client} without writing it back`,
  },
  'skip-write-back': {
    section: 'the reader',
    text: (data: Progress) =>
      `skips the write-back for ${data.operation.request.client}, because ${quorumText(data)} already store ${copyText(data)}`,
    values: copyText,
    fact: (data: Progress) => `returns ${copyText(data)} without writing it back`,
  },
  'read-recorded': {
    quorum: ['queryReply'],
    rule: 'abd/write-back',
    text: (data: Progress) =>
      `reads ${copyText(data)} and writes it back to a quorum before replying`,
    values: copyText,
    fact: (data: Progress) => `reads ${copyText(data)} and writes it back`,
  },
  'store-newer': {
    values: ({ received, own }: Comparison) =>
      `${formatTimestamp(received)} replaces ${formatTimestamp(own)}`,
    fact: ({ received }: Comparison) =>
      `stores the copy with timestamp ${formatTimestamp(received)}`,
  },
  'keep-own': {
    values: ({ received, own }: Comparison) =>
      `${formatTimestamp(received)} ≤ ${formatTimestamp(own)}`,
    fact: ({ own }: Comparison) => `keeps its copy with timestamp ${formatTimestamp(own)}`,
  },
  'await-acks': { values: tally },
  completed: {
    quorum: ['recordAck'],
    section: 'majorities',
    text: replyText,
    values: tally,
    fact: (data: Progress) =>
      `replies to ${data.operation.request.client}, counting ACKs from ${quorumText(data) || 'no replica'}`,
  },
  'asked-again': {
    section: 'majorities',
    text: ({ missing }: { readonly missing: readonly NodeId[] }) =>
      `has no majority yet and retransmits to ${formatList(missing)}`,
    fact: ({ missing }: { readonly missing: readonly NodeId[] }) =>
      missing.length === 0 ? '' : `retransmits to ${formatList(missing)}`,
  },
  'no-quorum': {
    section: 'majorities',
    outcome: 'blocked',
    label: ({ id }: { readonly id: NodeId }) => `${id} has no quorum`,
    text: ({ operation: { answered, request, write }, quorum }: Phase) =>
      `cannot complete ${request.client}’s ${write === undefined ? 'read' : 'write'}: it needs ${quorum} replicas but has only ${formatList(answered)}, even after retransmitting`,
    values: tally,
    callout: 'Waiting for a majority',
    fact: (data: Progress) =>
      `keeps ${data.operation.request.client} waiting, with replies from ${quorumText(data) || 'no replica'}`,
  },
});
