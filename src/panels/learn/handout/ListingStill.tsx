import { useCallback } from 'react';
import { loadListing } from '../../../kit/algorithm/parse.ts';
import { listPseudocodeBlocksOfSlide } from '../../../session/lecture/read-blocks.ts';
import { useContextSession } from '../../../session/store.ts';
import type { Run } from '../../../sim/run/run.ts';
import { useAsync } from '../../common/use-async.ts';
import { StaticListing } from '../../inspect/algorithm/StaticListing.tsx';
import { Problem } from '../course/Frame.tsx';
import styles from './Handout.module.css';

/** The blocks of pseudocode that a slide has open, in full. */
export const ListingStill = ({ run }: { readonly run: Run }) => {
  const { store } = useContextSession();
  const { changes = {}, rulesOff = [] } = run.scenario;
  const { value, error } = useAsync(useCallback(() => loadListing(run.protocol), [run]));
  return (
    <div className={styles['listing']}>
      <Problem text={error} />
      {value && (
        <StaticListing
          blocks={listPseudocodeBlocksOfSlide(value, run, store.getState())}
          {...{ changes, rulesOff }}
        />
      )}
    </div>
  );
};
