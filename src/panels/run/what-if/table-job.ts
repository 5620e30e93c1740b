import type {
  WhatIfTable,
  WhatIfTableRequest,
  WhatIfWorkerApi,
} from '../../../narration/what-if.ts';
import { createJob, type SingleInputJob } from '../../../workers/job.ts';

export type WhatIfTableJob = SingleInputJob<WhatIfTableRequest, WhatIfTable, WhatIfTable>;

/** Creates a job that fills a table in a worker, cell by cell. */
export const createWhatIfTableJob = (): WhatIfTableJob =>
  createJob((request, { report, startWorker }) =>
    startWorker<WhatIfWorkerApi>().call('fillTable', request, report),
  );
