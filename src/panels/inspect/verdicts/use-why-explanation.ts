import type { Explanation, WhyApi, WhyRequest } from '../../../hunt/why/explanation.ts';
import { NOT_REPRODUCED } from '../../../hunt/why/sentences.ts';
import type { JobContext } from '../../../workers/job.ts';
import { useJob } from '../../common/use-job.ts';

type Progress =
  | { readonly kind: 'replaying'; readonly replays: number }
  | { readonly kind: 'done'; readonly explanation: Explanation }
  | { readonly kind: 'failed'; readonly sentence: string };

const explain = (request: WhyRequest, { report, startWorker }: JobContext<number>) =>
  startWorker<WhyApi>().call('explain', request, report);

/** Explains a result in a worker, which stops when the request changes or the component unmounts. */
export const useWhyExplanation = (request: WhyRequest | undefined): Progress => {
  const { status, progress = 0, result, error } = useJob(explain, request);
  if (status === 'running') return { kind: 'replaying', replays: progress };
  if (result) return { kind: 'done', explanation: result };
  return {
    kind: 'failed',
    sentence: error === undefined ? NOT_REPRODUCED : `The replays failed. ${error}`,
  };
};
