import { useState } from 'react';
import { compare } from '../../../compare/compare.ts';
import { storyOf } from '../../../compare/runs/setup.ts';
import type { ComparisonSpec, ProtocolComparison } from '../../../compare/table/comparison.ts';
import { sceneOf } from '../../../compare/table/replication.ts';
import { ComparisonTable } from '../../analyse/compare/ComparisonTable.tsx';
import { createComparisonOrSweepJob } from '../../common/measuring-job.ts';
import { usePersistentJob } from '../../common/use-job.ts';
import { ProblemMessage } from '../course/CoursePageFrame.tsx';
import styles from './Handout.module.css';

/** The measured table on which a presented comparison ends, and its conclusion. */
export const StaticComparison = ({ spec }: { readonly spec: ComparisonSpec }) => {
  const [job] = useState(() =>
    createComparisonOrSweepJob<ComparisonSpec, ProtocolComparison>((order, services) =>
      compare(order, services),
    ),
  );
  const { error, progress, status } = usePersistentJob(job, spec);
  const story = storyOf(spec);
  return (
    <>
      <p>{story?.sentence}</p>
      <ProblemMessage text={error && `The runs ended early: ${error}`} />
      {status === 'running' && <p data-loading>Measuring the protocols…</p>}
      {status === 'done' && progress && (
        <div className={styles['results']}>
          <ComparisonTable comparison={progress} isBrief />
        </div>
      )}
      <p className={styles['caption']}>{(sceneOf(spec) ?? story)?.takeaway}</p>
    </>
  );
};
