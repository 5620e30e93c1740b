import { useMemo } from 'react';
import type { RequestWaitBreakdown } from '../../../../narration/waits.ts';
import { RequestWaitDiagram } from '../../../inspect/wait/RequestWaitDiagram.tsx';
import { waitAxisOf } from '../../../inspect/wait/wait-axis.ts';

/** The diagram of what a request waited for, shown with an exercise's answer about that request. */
export const AnswerWaitDiagram = ({ wait }: { readonly wait: RequestWaitBreakdown }) => {
  const axis = useMemo(() => waitAxisOf([wait]), [wait]);
  return <RequestWaitDiagram wait={wait} axis={axis} zoom={1} />;
};
