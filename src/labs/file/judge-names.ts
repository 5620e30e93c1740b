import { CodeError } from '../../sandbox/errors.ts';
import { InvariantError } from '../../sim/scenario/errors.ts';
import { closestName, unknownName } from '../../story/names.ts';
import { type CodeBlock, mistakeIn } from './blocks.ts';
import type { LecturerJudge, ServerFields } from './judge-calls.ts';
import { findMissingReturn, findUnsetNames, listNodes, wordsIn } from './judge-syntax.ts';
import type { LabParts } from './parts.ts';
import { type LabStateFields, readStateFields } from './state-fields.ts';

/** The members of a judge that name fields and messages. */
interface NamingMembers {
  readonly fields?: Readonly<Record<string, unknown>> | undefined;
  readonly monitors?:
    | readonly Partial<Record<'fields' | 'messages', readonly string[] | undefined>>[]
    | undefined;
}

/** The fields that only some operations, requests and messages have. */
const OPTIONAL_NAMES =
  'type request operation client sequence kind key keys value expected amount index source writes';

const NO_FIELDS: LabStateFields = { required: [], optional: [] };

const allOf = ({ optional, required }: LabStateFields): readonly string[] => [
  ...required,
  ...optional,
];

/** A field of the other kind of server is optional, because an invariant sees both kinds. */
const beside = (own: ServerFields, other: readonly string[]): ServerFields => ({
  ...own,
  optional: [...own.optional, ...other].filter(
    (name) => !own.required.includes(name) && !Object.hasOwn(own.declared, name),
  ),
});

const refuseName = (block: CodeBlock, name: string, sentence: string): never => {
  throw mistakeIn('its judge', block, new InvariantError(sentence), '', name);
};

/** Refuses a name that the file has only once, if it has a similar word elsewhere. */
const checkSpelling = (block: CodeBlock, noun: string, name: string, rest: string): void => {
  const words = wordsIn(`${rest} ${block.text}`);
  if (words.filter((word) => word === name).length !== 1) return;
  const others = [...new Set(wordsIn(rest))];
  if (closestName(name, others) !== undefined)
    refuseName(block, name, unknownName(noun, name, others));
};

/**
 * Finds the names that a lecturer's judge may read.
 * @throws LabError if the judge lists a field or message that does not exist, or CodeError if it lacks a `return`
 */
export const readJudgeNames = async (
  { judge: block, prose, server, starter }: LabParts,
  { fields = {}, monitors = [] }: NamingMembers,
): Promise<LecturerJudge> => {
  const nodes = listNodes(block.text);
  const line = findMissingReturn(nodes);
  if (line !== undefined)
    throw new CodeError('This value is never used. Is "return" missing?', {
      file: 'the judge',
      line,
      column: 1,
    });
  const hasFunctions = Boolean(server?.calls.length);
  const supplied = server ? await readStateFields(server.block.text) : NO_FIELDS;
  const own = hasFunctions ? supplied : await readStateFields(starter);
  const declared = Object.keys(fields);
  const known = [...new Set([...declared, ...allOf(own), ...allOf(supplied), 'role'])];
  const rest = [prose, starter, server?.block.text].join('\n');
  for (const name of declared) checkSpelling(block, 'field', name, rest);
  for (const { fields: watched = [], messages = [] } of monitors) {
    for (const name of messages) checkSpelling(block, 'message', name, rest);
    const unknown = watched.find((name) => !known.includes(name));
    if (unknown !== undefined) refuseName(block, unknown, unknownName('field', unknown, known));
  }
  const isStudents = ([name]: readonly [string, unknown]): boolean =>
    !hasFunctions || supplied.required.includes(name);
  const ofStudent = beside(
    { ...own, declared: Object.fromEntries(Object.entries(fields).filter(isStudents)) },
    allOf(supplied),
  );
  const ofLecturer = beside({ ...supplied, declared: {} }, [...allOf(own), ...declared]);
  return {
    block,
    fieldsOf: (id) => (server?.on.includes(id) ? ofLecturer : ofStudent),
    unsetNames: findUnsetNames(nodes, `${rest} ${OPTIONAL_NAMES}`),
  };
};
