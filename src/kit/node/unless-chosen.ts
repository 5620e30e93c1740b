import type { Deviation } from '../../sim/changes/choice.ts';

/** Returns `original`, except in a step for which an option of a role play overrides this ID. */
export const unlessChosen = <Value>(server: object, id: string, original: Value): Value =>
  // The engine adds `overrides` to `self` in a server's state or context, outside its public type.
  ((server as { readonly self?: Deviation }).self?.overrides?.[id] as Value | undefined) ??
  original;
