import type { CaseTable, TableRequest, WhatIfApi } from '../../../narration/what-if.ts';
import { createJob, type SingleInputJob } from '../../../workers/job.ts';

export type TableJob = SingleInputJob<TableRequest, CaseTable, CaseTable>;

/** Creates a job that fills a table in a worker, cell by cell. */
export const createTableJob = (): TableJob =>
  createJob((request, { report, startWorker }) =>
    startWorker<WhatIfApi>().call('fillTable', request, report),
  );
