import { freePlayOf } from '../../protocols/free-play.ts';
import { isRead, type NamedOperation } from '../../sim/clients/operation.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import type { TableFault, TableQuestion, Tables } from '../../sim/protocol/tables.ts';
import { isPlaced } from '../../sim/scenario/regions.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { arrangeOperations } from '../cluster/named-operations.ts';
import type { FailureScope } from '../failures/failure.ts';
import { offersPlacement } from '../setup/change-placement.ts';
import { SERVER_FAILURES } from '../text/destruction.ts';

/** The faults that a table can ask about, with their wording. */
export const FAULTS: Readonly<Record<TableFault, string>> = {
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

/** The things that clients can do after the fault, with their wording. */
export const SEQUELS = {
  nothing: 'the client does not retry',
  retry: 'the client retries',
  request: 'a second request follows',
  read: 'a read follows',
} as const;

export type Fault = TableFault;
export type Sequel = keyof typeof SEQUELS;

export const FAULT_IDS = Object.keys(FAULTS) as readonly Fault[];
export const SEQUEL_IDS = Object.keys(SEQUELS) as readonly Sequel[];

/** The question that a table of cases answers. */
export interface Question {
  /** A role with its article: `a follower`. Null is the server that acts first. */
  readonly role: string | null;
  readonly fault: Fault;
  readonly sequel: Sequel;
  /** The ID of a question about failures or of one of the protocol's own, which replaces the three above. */
  readonly id?: string;
}

/** The question of a command or a link that names none. */
export const DEFAULT_QUESTION: Question = { role: null, fault: 'crash', sequel: 'nothing' };

/** The IDs of the questions that every store answers with a table of its failures. */
export const FAILURE_QUESTIONS = { region: 'region-fails', server: SERVER_FAILURES } as const;

export const FAILURE_SCOPES: readonly FailureScope[] = ['region', 'server'];

/** The description of the cases in a table of failures. */
export const FAILURES_SCENE =
  'Each failure comes at a bad moment. Outage times depend on the simulator’s timeouts, which grow with distance, so a real system’s will differ.';

/** Returns the question of what happens if a region or a server fails. */
export const failureQuestion = (scope: FailureScope): Question => ({
  ...DEFAULT_QUESTION,
  id: FAILURE_QUESTIONS[scope],
});

/** Returns what fails in a question about failures, and undefined for any other question. */
export const failureScopeOf = ({ id }: Question): FailureScope | undefined =>
  FAILURE_SCOPES.find((scope) => FAILURE_QUESTIONS[scope] === id);

/** Whether a cluster answers the questions about failures: it is a store that is placed, or can be. */
export const offersFailures = (protocol: Protocol, scenario: Scenario): boolean =>
  protocol.operations.includes('put') &&
  protocol.operations.includes('get') &&
  protocol.readsReturn !== 'beliefs' &&
  // Transactions span shards, of which the runs of one key would try only one.
  requestsOf(protocol).request?.kind !== 'transaction' &&
  (isPlaced(scenario) || offersPlacement(protocol, { ...scenario, freePlay: {}, captions: [] }));

/** Formats a question: `What if the leader crashes, and a read follows?` */
export const formatQuestion = (question: Question): string => {
  const { fault, role, sequel } = question;
  const scope = failureScopeOf(question);
  return scope
    ? `What if a ${scope} fails?`
    : `What if ${role ?? 'a server'} ${FAULTS[fault]}${sequel === 'nothing' ? '' : `, and ${SEQUELS[sequel]}`}?`;
};

/** Formats one of a protocol's own questions. */
export const formatOwnQuestion = ({ words }: TableQuestion): string => `${words.join(' ')}?`;

/** Loads a protocol's own questions and theories. */
export const loadTables = async ({ freePlay }: Protocol): Promise<Tables> =>
  (await freePlay?.loadTables?.()) ?? { questions: [] };

/** Returns the protocol's own question that is meant, if any. */
export const findQuestion = ({ questions }: Tables, { id }: Question): TableQuestion | undefined =>
  questions.find((each) => each.id === id);

/** Returns the question with which a protocol's table opens. */
export const openingQuestion = ({ freePlay }: Pick<Protocol, 'freePlay'>): Question =>
  decodeQuestion(freePlay?.question ?? '') ?? DEFAULT_QUESTION;

/** Returns the question of which a run is a case, or null. */
export const questionOf = ({ freePlay }: Scenario): Question | null =>
  freePlay?.question === undefined ? null : decodeQuestion(freePlay.question);

/** Returns the toolbar's first request, whose phases are the rows of a table, and its read. */
export const requestsOf = (
  protocol: Protocol,
): Readonly<Record<'request' | 'read', NamedOperation | undefined>> => {
  const { buttons } = arrangeOperations({ protocol, scenario: freePlayOf(protocol).scenario });
  const request = buttons.find(({ isStep }) => !isStep);
  return {
    request,
    read: buttons.find((each) => each !== request && !each.isStep && isRead(each.kind)),
  };
};

/** Returns the sequels that a protocol supports. */
export const sequelsOf = (protocol: Protocol): readonly Sequel[] =>
  SEQUEL_IDS.filter((id) => id !== 'read' || requestsOf(protocol).read !== undefined);

const withoutArticle = (role: string): string =>
  role
    .trim()
    .toLowerCase()
    .replace(/^(the|an?|another) /, '');

/** Finds a role by a name, whose article may differ or be missing. The names of unnamed roles fit any protocol. */
export const findRole = (roles: readonly string[], name: string): string | undefined =>
  roles.find((each) => withoutArticle(each) === withoutArticle(name)) ??
  roles[['first server', 'server'].indexOf(withoutArticle(name))];

/** Writes a question as one string, for links and files: `crash.read.the_leader`, or its ID. */
export const encodeQuestion = ({ fault, id, role, sequel }: Question): string =>
  id ?? [fault, sequel, ...(role === null ? [] : [role.replaceAll(' ', '_')])].join('.');

/** Reads the string of `encodeQuestion`. Returns null if it is no question. */
export const decodeQuestion = (text: string): Question | null => {
  if (/^[a-z][a-z\d-]*$/.test(text)) return { ...DEFAULT_QUESTION, id: text };
  const [first, second, ...role] = text.split('.');
  const fault = FAULT_IDS.find((id) => id === first);
  const sequel = SEQUEL_IDS.find((id) => id === second);
  return fault && sequel
    ? { fault, sequel, role: role.join('.').replaceAll('_', ' ') || null }
    : null;
};
