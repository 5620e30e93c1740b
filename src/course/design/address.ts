import * as v from 'valibot';
import { packText } from '../../scenario/links/pack-text.ts';
import { unpackText } from '../../scenario/links/payload.ts';
import { hashOf } from '../../sim/run/fingerprint.ts';
import { unknownName } from '../../story/names.ts';
import {
  type DesignAttempt,
  designSchema,
  explainIssue,
  formatAttempt,
  parseAttempt,
  regionSchema,
} from './attempt.ts';
import {
  COVERED_FAILURES,
  type DesignProblem,
  type LearnerDesign,
  type PreparedProblem,
} from './problem.ts';
import { PROBLEMS } from './problems.ts';

/** A lecturer's own problem. */
export interface OwnProblem extends DesignProblem {
  readonly start: LearnerDesign;
}

/** The content of a link to a design problem. */
export interface LinkedProblem {
  readonly problem: PreparedProblem | OwnProblem;
  /** Missing if the link opens the problem from its start. */
  readonly attempt?: DesignAttempt;
  /** The parameters that show a table or a run of the attempt, each after an `&`. */
  readonly view?: string;
}

/** The limits of a lecturer's own problem. */
export const problemLimits = {
  titleCharacters: 200,
  users: 4,
  requirements: 8,
  limitMillis: 10_000,
  /** The largest problem and design need less than half of this. */
  linkCharacters: 4_000,
} as const;

const VERSION = '1';

const VIEW_PARAMETERS = /&(?:tab|ask|answers|watch|run|from|t)=[^&]*/g;

const setOf = <Element>(element: v.GenericSchema<unknown, Element>, minimum: number) =>
  v.pipe(
    v.array(element),
    v.minLength(minimum, 'A list of users or requests is empty.'),
    v.check((list) => new Set(list).size === list.length, 'A list has an entry twice.'),
  );

const wholeNumber = (maximum: number, rule: string) =>
  v.pipe(v.number(), v.integer(rule), v.minValue(1, rule), v.maxValue(maximum, rule));

const request = v.picklist(['write', 'read']);
const users = setOf(regionSchema, 1);
const failures = setOf(v.picklist(COVERED_FAILURES), 0);

/** Says which time limits are allowed. */
export const LIMIT_RULE = `A time limit is a whole number from 1 to ${problemLimits.limitMillis} ms.`;

/** Says which titles are allowed. */
export const TITLE_RULE = `A title has 1 to ${problemLimits.titleCharacters} characters.`;

const COUNT_RULE = `A problem has 1 to ${problemLimits.requirements} requirements.`;

const requirementSchema = v.variant('kind', [
  v.object({
    kind: v.literal('time'),
    request,
    users,
    limitMillis: wholeNumber(problemLimits.limitMillis, LIMIT_RULE),
    failures,
  }),
  v.object({ kind: v.literal('service'), requests: setOf(request, 1), users, failures }),
  v.object({ kind: v.literal('no-loss'), failures }),
  v.object({ kind: v.literal('fresh-reads'), failures }),
]);

const problemSchema = v.pipe(
  v.string(),
  v.parseJson(),
  v.object({
    title: v.pipe(
      v.string(),
      v.trim(),
      v.nonEmpty(TITLE_RULE),
      v.maxLength(problemLimits.titleCharacters, TITLE_RULE),
    ),
    users: v.pipe(
      users,
      v.maxLength(problemLimits.users, `Users are in at most ${problemLimits.users} regions.`),
    ),
    requirements: v.pipe(
      v.array(requirementSchema),
      v.nonEmpty(COUNT_RULE),
      v.maxLength(problemLimits.requirements, COUNT_RULE),
    ),
    start: designSchema,
  }),
  v.check(
    (problem) =>
      problem.requirements.every(
        (each) => !('users' in each) || each.users.every((user) => problem.users.includes(user)),
      ),
    'A requirement names a region without users.',
  ),
);

/** Returns the link to a problem, with an attempt at it if one is given. */
export const designAddress = ({ attempt, problem, view = '' }: LinkedProblem): string => {
  const { requirements, start, title, users } = problem;
  const path =
    'id' in problem
      ? problem.id
      : `own/${VERSION}/${packText(JSON.stringify({ title, users, requirements, start }))}`;
  return `#/design/${path}${attempt ? `?design=${packText(formatAttempt(attempt))}${view}` : ''}`;
};

/** Returns the key of a problem in a student's work: its ID if it is built in, or else a hash of its title. */
export const designKey = (problem: LinkedProblem['problem']): string =>
  `design/${'id' in problem ? problem.id : hashOf(problem.title).slice(0, 8)}`;

const DAMAGE = {
  truncated: 'is cut short. Copy the whole link and try again.',
  garbled: 'is damaged. Copy the whole link and try again.',
  'too-large': 'is too large. Ask its author for a new link.',
} as const;

const unpack = <Value>(
  part: 'problem' | 'design',
  payload: string,
  parse: (text: string) => Value | string,
): Value | string => {
  const unpacked = unpackText(payload);
  if (unpacked.kind !== 'text') return `The ${part} in this link ${DAMAGE[unpacked.kind]}`;
  if (unpacked.text.length > problemLimits.linkCharacters)
    return `The ${part} in this link ${DAMAGE['too-large']}`;
  const value = parse(unpacked.text);
  return typeof value === 'string' ? `The ${part} in this link is invalid. ${value}` : value;
};

const readProblem = (path: string): LinkedProblem['problem'] | string => {
  const [name = '', version = VERSION, payload = ''] = path.split('/');
  if (name !== 'own')
    return (
      PROBLEMS.find(({ id }) => id === name) ??
      unknownName(
        'design problem',
        name,
        PROBLEMS.map(({ id }) => id),
      )
    );
  if (version !== VERSION && payload !== '')
    return 'This design problem was made with another version of Quorate. Reload the page to get the latest.';
  return unpack('problem', payload, (text) => {
    const { issues, output, success } = v.safeParse(problemSchema, text, { abortEarly: true });
    return success ? output : explainIssue(issues);
  });
};

/** Reads a normalised link to a design problem, or returns why it cannot be opened. The `judge` of a stored link is ignored. */
export const readDesignAddress = (hash: string): LinkedProblem | string => {
  // A run has the limit of any link to one.
  const view = hash.match(VIEW_PARAMETERS)?.join('') ?? '';
  if (hash.length - view.length > problemLimits.linkCharacters)
    return `This link is too large: one to a design problem has at most ${problemLimits.linkCharacters} characters.`;
  const [path = '', query] = hash.replace(/^#\/design\/?/, '').split('?');
  const problem = readProblem(path);
  if (typeof problem === 'string') return problem;
  const packed = new URLSearchParams(query).get('design');
  if (packed === null) return { problem };
  const attempt = unpack('design', packed, (text) => parseAttempt(problem.requirements, text));
  return typeof attempt === 'string' ? attempt : { problem, attempt, ...(view && { view }) };
};
