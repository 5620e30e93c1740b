import { useMemo } from 'react';
import {
  type DecidingStepRequest,
  formatResultSummary,
  formatWhetherPaperForcesResult,
  type WhatIfWorkerApi,
} from '../../../narration/what-if.ts';
import type { ChosenWhatIfCase } from '../../../session/free-play/play-case.ts';
import { createJob, type LongComputation } from '../../../workers/job.ts';
import { SentenceWithValues } from '../../common/SentenceWithValues.tsx';
import { usePersistentJob } from '../../common/use-job.ts';
import styles from './WhatIfCases.module.css';

const findStep: LongComputation<DecidingStepRequest, never, string | null> = (
  request,
  { startWorker },
) => startWorker<WhatIfWorkerApi>().call('findDecidingStep', request);

/**
 * Explains the chosen case of a What if table: whether it must end as it does, and which step decided the result. If
 * `link` is set, a "Play this case" link leads to it.
 */
export const WhatIfCaseReason = ({
  cell: { name, reason },
  link,
  repeatCount = 0,
  result,
  trial,
}: ChosenWhatIfCase & { readonly link: string | null; readonly repeatCount?: number }) => {
  const job = useMemo(() => createJob(findStep), []);
  const hasClaim = trial.scenario.freePlay?.claim !== undefined;
  const { error, result: step } = usePersistentJob(
    job,
    hasClaim ? undefined : { trial, steps: reason?.steps ?? [] },
  );
  const hasStep = !hasClaim && error === undefined && step !== null;
  return (
    <div role="note" aria-label="Reason" className={styles['reason']}>
      <p className={styles['name']}>
        {name}: {formatResultSummary(result)}
        {repeatCount > 0 &&
          `, like the ${repeatCount === 1 ? 'case' : `${repeatCount} cases`} before it`}
      </p>
      {reason !== null && (
        <p data-spoken>
          <b>{formatWhetherPaperForcesResult(reason)}</b> <SentenceWithValues text={reason.text} />
        </p>
      )}
      <p>
        <b>{hasStep ? 'Deciding step:' : 'Ending:'}</b>{' '}
        <SentenceWithValues text={hasStep ? (step ?? '…') : trial.text} />
      </p>
      {link !== null && <a href={link}>Play this case</a>}
    </div>
  );
};
