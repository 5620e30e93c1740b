import * as v from 'valibot';
import { ROLES } from '../../../check/tables/headings.ts';
import { packText } from '../../../scenario/links/pack-text.ts';
import { unpackText } from '../../../scenario/links/payload.ts';

const VERSION = 1;
/**
 * The longest text that a link can contain. It is more than any page judges, and small enough that any text of this
 * length fits in a link.
 */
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
  /**
   * The message diagram in its standard text form. It is stored besides `text`, because a diagram that was drawn by
   * hand may not follow from that text.
   */
  diagram: v.exactOptional(v.string()),
  hidesAnswer: v.exactOptional(v.boolean()),
});

/** A typed history, schedule or message diagram, with the choices that were made about it. */
export type UserEnteredProblem = v.InferOutput<typeof problemSchema>;

/** The name of a problem's page in its address. */
export type ProblemPageName = 'history' | 'isolation' | 'diagram';

/** Parses a problem's JSON. Returns null if it is invalid. */
export const parseProblem = (json: string | undefined): UserEnteredProblem | null => {
  const parsed = v.safeParse(v.pipe(v.string(), v.parseJson(), problemSchema), json);
  return parsed.success ? parsed.output : null;
};

/** Returns the address that opens a problem, or null if its text is too long. */
export const problemAddress = (
  page: ProblemPageName,
  problem: UserEnteredProblem,
): string | null =>
  problem.text.length > MAX_CHARACTERS
    ? null
    : `#/course/${page}/${VERSION}/${packText(JSON.stringify(v.parse(problemSchema, problem)))}`;

/**
 * Returns the problem that is encoded in an address, or the reason why it cannot be opened. If the address encodes no
 * problem, both fields are missing.
 */
export const readProblemAddress = (
  hash: string,
): { readonly problem?: UserEnteredProblem; readonly error?: string } => {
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
