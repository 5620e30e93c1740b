import { storeResets } from '../stores.ts';

/** Gives every registered store its initial state. */
export const resetGlobalStores = (): void => {
  for (const reset of storeResets) reset();
};
