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

/**
 * The What if table of server and region failures for a cluster that is placed in regions. It offers no other
 * questions, and works without an open run.
 */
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
