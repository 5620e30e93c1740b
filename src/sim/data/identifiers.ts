/** A node's name: `n1`, `n2`, … for servers and `c1`, `c2`, … for clients. */
export type NodeId = string;

/** A message's name: `n1>n2#14` is the 14th message sent on the link from n1 to n2; a duplicate adds `+1`. */
export type MessageId = string;

/** Parses the sender and receiver from a message ID, or returns null. */
export const endsOfMessage = (id: MessageId): readonly [NodeId, NodeId] | null => {
  const [, from, to] = /^([^>]+)>([^#]+)#\d/.exec(id) ?? [];
  return from === undefined || to === undefined ? null : [from, to];
};

/** Identifies a client's request. `sequence` counts that client's operations from 1. */
export interface RequestId {
  readonly client: NodeId;
  readonly sequence: number;
}

/** A client operation's name in records and histories: `c1#3`. */
export type OperationId = string;

/** A rule's ID, prefixed with its protocol: `raft/commit-only-own-term`. */
export type RuleId = string;

/** Returns the ID of a request's operation. */
export const operationIdOf = (request: RequestId): OperationId =>
  `${request.client}#${request.sequence}`;

/** Formats node IDs, collapsing consecutive ones: `n1 to n49, c1`. */
export const nodesInWords = (ids: readonly NodeId[]): string => {
  const runs: NodeId[][] = [];
  for (const id of ids) {
    const run = runs.at(-1);
    const [, letter, number] = /^([a-z]+)(\d+)$/.exec(run?.at(-1) ?? '') ?? [];
    if (run !== undefined && `${letter}${Number(number) + 1}` === id) run.push(id);
    else runs.push([id]);
  }
  return runs.flatMap((run) => (run.length < 4 ? run : [`${run[0]} to ${run.at(-1)}`])).join(', ');
};

/** Whether an ID names a server rather than a client. */
export const isServerId = (id: NodeId): boolean => id[0] === 'n';

/** Returns a field's name without case or separators, so that `voted_for` matches `votedFor`. */
export const foldName = (name: string): string => name.toLowerCase().replace(/[-_ ]/g, '');
