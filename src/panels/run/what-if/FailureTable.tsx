import { useState } from 'react';
import type { WhatIfQuestion, WhatIfTrial } from '../../../narration/what-if.ts';
import type { Run } from '../../../sim/run/run.ts';
import { createWhatIfTableJob } from './table-job.ts';
import { WhatIfCases } from './WhatIfCases.tsx';

interface FailureTableProps extends Pick<Run, 'protocol' | 'scenario'> {
  readonly question: WhatIfQuestion;
  readonly revealed: readonly number[] | undefined;
  readonly onAsk: (question: WhatIfQuestion) => void;
  readonly onReveal: (revealed: readonly number[] | undefined) => void;
  readonly onPlay: (trial: WhatIfTrial) => void;
}

/** The table of a placed store's failures, without the other questions. It needs no open run. */
export const FailureTable = ({ onPlay, ...props }: FailureTableProps) => {
  const [job] = useState(createWhatIfTableJob);
  return (
    <WhatIfCases
      {...props}
      job={job}
      hasOneQuestion
      onPlay={(_, { trials }) => onPlay(trials[0])}
    />
  );
};
