import type { CharacterSpan, FormulaProblem } from '../../sim/changes/blank.ts';

/** A formula cannot be read or evaluated. */
export class FormulaError extends Error {
  readonly problem: FormulaProblem;

  constructor({ start, end }: CharacterSpan, message: string) {
    super(message);
    this.problem = { message, start, end };
  }
}
