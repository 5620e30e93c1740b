import { useCallback } from 'react';
import { loadListing } from '../../../kit/algorithm/parse.ts';
import { listPseudocodeBlocksOfSlide } from '../../../session/lecture/read-blocks.ts';
import { useContextSession } from '../../../session/store.ts';
import type { Run } from '../../../sim/run/run.ts';
import { useAsync } from '../../common/use-async.ts';
import { ReadOnlyPseudocode } from '../../inspect/algorithm/ReadOnlyPseudocode.tsx';
import { ProblemMessage } from '../course/CoursePageFrame.tsx';
import styles from './Handout.module.css';

/** The blocks of pseudocode that a slide has open, in full. */
export const StaticPseudocode = ({ run }: { readonly run: Run }) => {
  const { store } = useContextSession();
  const { changes = {}, rulesOff = [] } = run.scenario;
  const { value, error } = useAsync(useCallback(() => loadListing(run.protocol), [run]));
  return (
    <div className={styles['listing']}>
      <ProblemMessage text={error} />
      {value && (
        <ReadOnlyPseudocode
          blocks={listPseudocodeBlocksOfSlide(value, run, store.getState())}
          {...{ changes, rulesOff }}
        />
      )}
    </div>
  );
};
