import { useState } from 'react';
import { failureQuestion, type Trial } from '../../../narration/what-if.ts';
import type { Run } from '../../../sim/run/run.ts';
import { Cases } from './Cases.tsx';
import { createTableJob } from './table-job.ts';

interface FailureTableProps extends Pick<Run, 'protocol' | 'scenario'> {
  readonly onPlay: (trial: Trial) => void;
}

/** The table of a placed store's failures, without the other questions. It needs no open run. */
export const FailureTable = ({ onPlay, ...setup }: FailureTableProps) => {
  const [job] = useState(createTableJob);
  const [question, onAsk] = useState(failureQuestion('region'));
  const [revealed, onReveal] = useState<readonly number[]>();
  return (
    <Cases
      {...{ ...setup, job, onAsk, onReveal, question, revealed }}
      hasOneQuestion
      onPlay={(_, { trials }) => onPlay(trials[0])}
    />
  );
};
