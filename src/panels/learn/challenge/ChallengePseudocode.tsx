import { useCallback, useEffect, useRef } from 'react';
import { loadListing } from '../../../kit/algorithm/parse.ts';
import { listingWithOnlyChangedParts } from '../../../session/algorithm/changed-listing.ts';
import { listingFor } from '../../../session/algorithm/find-line.ts';
import type { Run } from '../../../sim/run/run.ts';
import { ErrorMessage } from '../../common/ErrorMessage.tsx';
import { useAsync } from '../../common/use-async.ts';
import { ReadOnlyPseudocode } from '../../inspect/algorithm/ReadOnlyPseudocode.tsx';
import { scrollToLineInBlock } from '../../inspect/algorithm/reveal-line.ts';
import styles from './Challenge.module.css';

/** The read-only pseudocode of a challenge's changed algorithm, scrolled to the first change. */
export const ChallengePseudocode = ({ protocol, scenario }: Pick<Run, 'protocol' | 'scenario'>) => {
  const { value: listing, error } = useAsync(useCallback(() => loadListing(protocol), [protocol]));
  const box = useRef<HTMLElement>(null);
  useEffect(() => {
    if (listing) scrollToLineInBlock(box.current?.querySelector('mark')?.closest('[data-line]'));
  }, [listing]);
  const { changes = {}, rulesOff = [] } = scenario;
  return (
    <section
      ref={box}
      className={styles['listing']}
      aria-label="Algorithm"
      // biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll it
      tabIndex={0}
      data-listing
    >
      {error !== undefined && <ErrorMessage text={error} />}
      {listing && (
        <ReadOnlyPseudocode
          blocks={listingWithOnlyChangedParts(listingFor(listing, protocol, scenario), changes)}
          changes={changes}
          rulesOff={rulesOff}
        />
      )}
    </section>
  );
};
