import { freePlayOf } from '../../protocols/free-play.ts';
import { isRead, type NamedOperation } from '../../sim/clients/operation.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import type { TableFault, TableQuestion, Tables } from '../../sim/protocol/tables.ts';
import { isPlaced } from '../../sim/scenario/regions.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { splitToolbarAndMenuOperations } from '../cluster/named-operations.ts';
import type { FailureScope } from '../failures/failure.ts';
import { supportsRegionPlacement } from '../setup/change-placement.ts';
import { SERVER_FAILURES_QUESTION_ID } from '../text/destruction.ts';

/** The faults that a What if table can ask about, each with its wording in the question. */
export const WHAT_IF_FAULTS: Readonly<Record<TableFault, string>> = {
  crash: 'crashes',
  restart: 'crashes and restarts',
  isolate: 'is cut off',
  lose: 'loses messages',
  pause: 'pauses and resumes',
  heal: 'is cut off for a while',
  partition: 'loses touch with half the servers',
  'crash-two': 'crashes with a second server',
  rival: 'meets a rival request',
};

/** The follow-ups: what clients can do after the fault, each with its wording in the question. */
export const WHAT_IF_FOLLOW_UPS = {
  nothing: 'the client does not retry',
  retry: 'the client retries',
  request: 'a second request follows',
  read: 'a read follows',
} as const;

export type WhatIfFault = TableFault;
export type WhatIfFollowUp = keyof typeof WHAT_IF_FOLLOW_UPS;

export const FAULT_IDS = Object.keys(WHAT_IF_FAULTS) as readonly WhatIfFault[];
export const FOLLOW_UP_IDS = Object.keys(WHAT_IF_FOLLOW_UPS) as readonly WhatIfFollowUp[];

/** The question that a What if table answers. */
export interface WhatIfQuestion {
  /** The role of the faulty server, with its article: `a follower`. Null means the server that acts first. */
  readonly role: string | null;
  readonly fault: WhatIfFault;
  readonly sequel: WhatIfFollowUp;
  /**
   * The ID of a question about failures, or of a question that the protocol defines. If set, `role`, `fault` and
   * `sequel` are ignored.
   */
  readonly id?: string;
}

/** The question to use if a command or a link specifies none. */
export const DEFAULT_WHAT_IF_QUESTION: WhatIfQuestion = {
  role: null,
  fault: 'crash',
  sequel: 'nothing',
};

/**
 * The IDs of the two questions, “What if a region fails?” and “What if a server fails?”, that every store answers with
 * a table of failures.
 */
export const FAILURE_QUESTION_IDS = {
  region: 'region-fails',
  server: SERVER_FAILURES_QUESTION_ID,
} as const;

export const FAILURE_SCOPES: readonly FailureScope[] = ['region', 'server'];

/** The text that describes the cases in a table of failures. */
export const FAILURE_TABLE_DESCRIPTION =
  'Each failure comes at a bad moment. Outage times depend on the simulator’s timeouts, which grow with distance, so a real system’s will differ.';

/** Returns the question of what happens if a region or a server fails. */
export const regionOrServerFailureQuestion = (scope: FailureScope): WhatIfQuestion => ({
  ...DEFAULT_WHAT_IF_QUESTION,
  id: FAILURE_QUESTION_IDS[scope],
});

/** Returns whether a question is about a failing `region` or `server`, or undefined for any other question. */
export const failureScopeOf = ({ id }: WhatIfQuestion): FailureScope | undefined =>
  FAILURE_SCOPES.find((scope) => FAILURE_QUESTION_IDS[scope] === id);

/**
 * Whether the questions about failures can be asked of a cluster. It must be a key-value store whose servers have
 * regions, or can be given regions.
 */
export const supportsFailureTable = (protocol: Protocol, scenario: Scenario): boolean =>
  protocol.operations.includes('put') &&
  protocol.operations.includes('get') &&
  protocol.readsReturn !== 'beliefs' &&
  // Transactions span several shards, but each failure run uses one key and so would test only one shard.
  whatIfRequestsOf(protocol).request?.kind !== 'transaction' &&
  (isPlaced(scenario) ||
    supportsRegionPlacement(protocol, { ...scenario, freePlay: {}, captions: [] }));

/** Formats a question: `What if the leader crashes, and a read follows?` */
export const formatWhatIfQuestion = (question: WhatIfQuestion): string => {
  const { fault, role, sequel } = question;
  const scope = failureScopeOf(question);
  return scope
    ? `What if a ${scope} fails?`
    : `What if ${role ?? 'a server'} ${WHAT_IF_FAULTS[fault]}${sequel === 'nothing' ? '' : `, and ${WHAT_IF_FOLLOW_UPS[sequel]}`}?`;
};

/** Formats a question that the protocol itself defines. */
export const formatProtocolQuestion = ({ words }: TableQuestion): string => `${words.join(' ')}?`;

/** Loads the questions that a protocol defines, and the results that its theory predicts. */
export const loadWhatIfTables = async ({ freePlay }: Protocol): Promise<Tables> =>
  (await freePlay?.loadTables?.()) ?? { questions: [] };

/** Returns the protocol's definition of a question, or undefined if the protocol does not define that question. */
export const findProtocolQuestion = (
  { questions }: Tables,
  { id }: WhatIfQuestion,
): TableQuestion | undefined => questions.find((each) => each.id === id);

/** Returns the question that a protocol's What if tab shows first. */
export const initialWhatIfQuestion = ({ freePlay }: Pick<Protocol, 'freePlay'>): WhatIfQuestion =>
  decodeQuestion(freePlay?.question ?? '') ?? DEFAULT_WHAT_IF_QUESTION;

/** Returns the question of the table from which a run was opened, or null if the run is not from a table. */
export const whatIfQuestionOf = ({ freePlay }: Scenario): WhatIfQuestion | null =>
  freePlay?.question === undefined ? null : decodeQuestion(freePlay.question);

/** Returns the toolbar's first request, whose phases become the rows of a table, and the toolbar's read request. */
export const whatIfRequestsOf = (
  protocol: Protocol,
): Readonly<Record<'request' | 'read', NamedOperation | undefined>> => {
  const { buttons } = splitToolbarAndMenuOperations({
    protocol,
    scenario: freePlayOf(protocol).scenario,
  });
  const request = buttons.find(({ isStep }) => !isStep);
  return {
    request,
    read: buttons.find((each) => each !== request && !each.isStep && isRead(each.kind)),
  };
};

/** Returns the follow-ups that a protocol supports. A read can follow only if the protocol has reads. */
export const supportedFollowUpsOf = (protocol: Protocol): readonly WhatIfFollowUp[] =>
  FOLLOW_UP_IDS.filter((id) => id !== 'read' || whatIfRequestsOf(protocol).read !== undefined);

const withoutArticle = (role: string): string =>
  role
    .trim()
    .toLowerCase()
    .replace(/^(the|an?|another) /, '');

/**
 * Finds a role by name, ignoring any article. The generic names “first server” and “server” match any protocol's first
 * and second role.
 */
export const findRoleByName = (roles: readonly string[], name: string): string | undefined =>
  roles.find((each) => withoutArticle(each) === withoutArticle(name)) ??
  roles[['first server', 'server'].indexOf(withoutArticle(name))];

/** Writes a question as one string, for links and files: `crash.read.the_leader`, or its ID. */
export const encodeQuestion = ({ fault, id, role, sequel }: WhatIfQuestion): string =>
  id ?? [fault, sequel, ...(role === null ? [] : [role.replaceAll(' ', '_')])].join('.');

/** Parses a string that `encodeQuestion` wrote. Returns null if it is not a valid question. */
export const decodeQuestion = (text: string): WhatIfQuestion | null => {
  if (/^[a-z][a-z\d-]*$/.test(text)) return { ...DEFAULT_WHAT_IF_QUESTION, id: text };
  const [first, second, ...role] = text.split('.');
  const fault = FAULT_IDS.find((id) => id === first);
  const sequel = FOLLOW_UP_IDS.find((id) => id === second);
  return fault && sequel
    ? { fault, sequel, role: role.join('.').replaceAll('_', ' ') || null }
    : null;
};
