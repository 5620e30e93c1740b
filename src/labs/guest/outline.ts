import * as v from 'valibot';
import { CodeError } from '../../sandbox/errors.ts';
import type { SandboxedProgram } from '../../sandbox/lab/program.ts';
import { outlineOf } from './functions.ts';

export const FUNCTION = v.literal('$function', 'must be a function');
export const TEXT = v.string('must be a string');
export const TEXTS = v.array(TEXT, 'must be a list of strings');

const record = <Value extends v.GenericSchema>(value: Value) =>
  v.record(v.string(), value, 'must be an object');

/** An object of optional members, which refuses others by naming the known ones. */
export const options = <Entries extends v.ObjectEntries>(entries: Entries) =>
  v.partial(
    v.strictObject(entries, ({ expected }) =>
      expected === 'never'
        ? `is not available in a lab. Use one of: ${Object.keys(entries).join(', ')}`
        : 'must be an object',
    ),
  );

const ENTRY = v.union(
  [FUNCTION, v.tuple([FUNCTION, record(TEXT)])],
  "must be a function, or a function with its next states, as in [handler, { leader: 'wins' }]",
);

const HANDLERS = record(ENTRY);

export const DEFINITION = options({
  id: TEXT,
  title: TEXT,
  summary: TEXT,
  initialState: FUNCTION,
  durable: TEXTS,
  initial: TEXT,
  start: ENTRY,
  enter: record(FUNCTION),
  states: record(HANDLERS),
  inEveryState: HANDLERS,
  specification: TEXT,
  invariants: v.array(
    v.object(
      {
        name: TEXT,
        holds: FUNCTION,
        explain: v.optional(FUNCTION),
        // These affect no verdict, so malformed ones are ignored.
        label: v.optional(v.unknown()),
        at: v.optional(v.unknown()),
        title: v.optional(TEXT),
        claim: v.optional(TEXT),
      },
      'must be made with invariant(name, predicate)',
    ),
    'must be a list',
  ),
  stories: TEXT,
  clients: options({ operations: TEXTS }),
  replicas: options({ fields: TEXTS }),
  presentation: options({
    fields: options({ term: TEXT, log: TEXT, commitIndex: TEXT }),
    epochName: TEXT,
    ringTimer: TEXT,
  }),
});

/** The argument of a sandboxed `defineProtocol`, with `'$function'` in place of each function. */
export type DefinitionOutline = v.InferOutput<typeof DEFINITION>;

/**
 * Reads the definition that a program exports by default.
 * @throws CodeError if there is none, or if a member is unknown or has the wrong type
 */
export const definitionOf = (program: SandboxedProgram): DefinitionOutline => {
  const { default: definition } = outlineOf(program);
  if (typeof definition !== 'object' || definition === null)
    throw new CodeError('The code must contain: export default defineProtocol({ … }).');
  const result = v.safeParse(DEFINITION, definition, { abortEarly: true });
  if (result.success) return result.output;
  const [issue] = result.issues;
  throw new CodeError(`In defineProtocol, ${v.getDotPath(issue)} ${issue.message}.`);
};
