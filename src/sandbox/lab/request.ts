/** What to run: the outline of the exports, a function, or a handler with its `node`. */
export type Request =
  | { readonly kind: 'outline' }
  | {
      readonly kind: 'call';
      readonly path: readonly string[];
      readonly args: readonly unknown[];
      /** Makes the call strict: it throws if it reads one of these from an object that lacks it, or any field that `withShape` excludes. */
      readonly unsetNames?: readonly string[];
    }
  | {
      readonly kind: 'step';
      readonly path: readonly string[];
      readonly args: readonly unknown[];
      readonly node: object;
      /** The names of the state's fields. */
      readonly names: readonly string[];
    };

/** What sandboxed code did in one call. */
export interface Response {
  /** JSON texts: a function's result, or the names of the state's fields and then their values. */
  readonly results: readonly string[];
  /** The calls on `node`, each as its name and arguments. */
  readonly effects: readonly (readonly [string, ...unknown[]])[];
  /** The lines that `console.log` printed. */
  readonly output: readonly string[];
  /** The numbers of the lines that ran. Empty unless the program traces. */
  readonly lines: readonly number[];
  /** The line of the last `return` with a value. */
  readonly returnLine: number | null;
}
