import { useState } from 'react';
import type { Question, Trial } from '../../../narration/what-if.ts';
import type { Run } from '../../../sim/run/run.ts';
import { Cases } from './Cases.tsx';
import { createTableJob } from './table-job.ts';

interface FailureTableProps extends Pick<Run, 'protocol' | 'scenario'> {
  readonly question: Question;
  readonly revealed: readonly number[] | undefined;
  readonly onAsk: (question: Question) => void;
  readonly onReveal: (revealed: readonly number[] | undefined) => void;
  readonly onPlay: (trial: Trial) => void;
}

/** The table of a placed store's failures, without the other questions. It needs no open run. */
export const FailureTable = ({ onPlay, ...props }: FailureTableProps) => {
  const [job] = useState(createTableJob);
  return (
    <Cases {...props} job={job} hasOneQuestion onPlay={(_, { trials }) => onPlay(trials[0])} />
  );
};
