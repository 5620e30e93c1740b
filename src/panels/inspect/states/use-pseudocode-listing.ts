import { useCallback, useMemo } from 'react';
import type { Listing, PseudocodeLine } from '../../../kit/algorithm/listing.ts';
import { loadListing } from '../../../kit/algorithm/parse.ts';
import { choosePseudocodeLine } from '../../../session/algorithm/chosen-line.ts';
import { listingFor } from '../../../session/algorithm/find-line.ts';
import { showSideView } from '../../../session/page/side-view.ts';
import type { Run } from '../../../sim/run/run.ts';
import { useAsync } from '../../common/use-async.ts';

/** Returns the pseudocode of a run. It is empty while it loads, or if the page does not offer it. */
export const usePseudocodeListing = (
  { protocol, scenario }: Run,
  hasAlgorithm: boolean,
): Listing => {
  const { value: listing } = useAsync(
    useCallback(
      async () => (hasAlgorithm ? loadListing(protocol) : null),
      [protocol, hasAlgorithm],
    ),
  );
  return useMemo(
    () => listingFor(listing ?? [], protocol, scenario),
    [listing, protocol, scenario],
  );
};

/** Returns the action that shows a line in the Algorithm tab, if there is a line. */
export const showLineActionOf = (line: PseudocodeLine | undefined): (() => void) | undefined =>
  line &&
  (() => {
    choosePseudocodeLine(line.id);
    showSideView('algorithm');
  });
