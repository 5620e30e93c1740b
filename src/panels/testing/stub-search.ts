import { createSearchHandlers } from '../learn/library/search-handlers.ts';
import { loadSearchWorker } from '../learn/library/use-search.ts';
import { stubWorkers } from './mount.tsx';

/** Builds the site's index on the test's thread. A test that types a query needs it, even if it reads no result. */
export const stubSearch = async (): Promise<void> => {
  stubWorkers(createSearchHandlers());
  await loadSearchWorker();
};
