/** A check that wrong code must fail, and the sentence that it must give. */
export type ExpectedFailureReason = readonly [check: string, sentence: RegExp];

/** The answers against which a lab is tested. They are in `.testing.ts` files, which the site never imports. */
export interface LabAnswers {
  /** At least two differently designed correct solutions, by name. */
  readonly solutions: Readonly<Record<string, string>>;
  /** Further correct designs. The benchmark grades them, and so does `soak`. */
  readonly designs?: Readonly<Record<string, string>>;
  readonly starter: ExpectedFailureReason;
  /** Code that does nothing, and so could satisfy every safety property. */
  readonly silent: readonly [source: string, ...ExpectedFailureReason];
  /** The name of a small mistake, which must earn clearly more than the starter. */
  readonly nearlyRight: string;
  /** At least four classic mistakes, by name. */
  readonly mistakes: Readonly<Record<string, readonly [source: string, ...ExpectedFailureReason]>>;
}

/** Returns a solution with one passage replaced. Throws unless the passage occurs exactly once. */
export const edited = (source: string, passage: string, replacement: string): string => {
  const parts = source.split(passage);
  if (parts.length !== 2) throw new Error(`"${passage}" occurs ${parts.length - 1} times.`);
  return parts.join(replacement);
};

/** Returns a solution with several passages replaced in turn. */
export const rewritten = (
  source: string,
  ...edits: readonly (readonly [string, string])[]
): string => edits.reduce((text, edit) => edited(text, ...edit), source);
