import * as v from 'valibot';
import { ROLES } from '../../../check/tables/headings.ts';
import { packText } from '../../../scenario/links/pack-text.ts';
import { unpackText } from '../../../scenario/links/payload.ts';

const VERSION = 1;
/** More than any of the boxes judges, and few enough for any text to fit in a link. */
const MAX_CHARACTERS = 15_000;

const problemSchema = v.object({
  text: v.string(),
  /** The corrections to a table, which apply while its headings stay the same. */
  table: v.exactOptional(
    v.object({
      headings: v.string(),
      transpose: v.exactOptional(v.boolean()),
      roles: v.exactOptional(
        v.pipe(
          v.array(v.pipe(v.tuple([v.string(), v.picklist(ROLES)]), v.readonly())),
          v.readonly(),
        ),
      ),
    }),
  ),
  criterion: v.exactOptional(v.string()),
  /** A message diagram in its standard form, since a drawn one need not follow from its text. */
  diagram: v.exactOptional(v.string()),
  hidesAnswer: v.exactOptional(v.boolean()),
});

/** A typed history, schedule or message diagram, with the choices that were made about it. */
export type TypedProblem = v.InferOutput<typeof problemSchema>;

/** The name of a problem's page in its address. */
export type ProblemPage = 'history' | 'isolation' | 'diagram';

/** Parses a problem's JSON. Returns null if it is invalid. */
export const parseProblem = (json: string | undefined): TypedProblem | null => {
  const parsed = v.safeParse(v.pipe(v.string(), v.parseJson(), problemSchema), json);
  return parsed.success ? parsed.output : null;
};

/** Returns the address that opens a problem, or null if its text is too long. */
export const problemAddress = (page: ProblemPage, problem: TypedProblem): string | null =>
  problem.text.length > MAX_CHARACTERS
    ? null
    : `#/course/${page}/${VERSION}/${packText(JSON.stringify(v.parse(problemSchema, problem)))}`;

/** Returns the problem in an address, or why it cannot be opened. A page's bare address has neither. */
export const readProblemAddress = (
  hash: string,
): { readonly problem?: TypedProblem; readonly error?: string } => {
  const [version, payload = ''] = hash.replace(/\?.*/, '').split('/').slice(3);
  if (!version) return {};
  if (Number(version) > VERSION)
    return {
      error: 'This link was made by a newer version of Quorate. Reload the page to update.',
    };
  const unpacked = unpackText(payload.slice(0, 5 * MAX_CHARACTERS));
  const problem = unpacked.kind === 'text' ? parseProblem(unpacked.text) : null;
  return problem === null
    ? {
        error:
          'This link is damaged or incomplete, so its problem is not the one below. Copy the whole link.',
      }
    : { problem };
};
