import { useCallback, useMemo, useState } from 'react';
import { type BuiltDesign, buildDesign } from '../../../course/design/build-design.ts';
import type { DesignReport } from '../../../course/design/judge-design.ts';
import { listJudged } from '../../../course/design/objective.ts';
import type { DesignProblemApi, DesignRequest } from '../../../course/design/worker.ts';
import { loadProtocol } from '../../../protocols/index.ts';
import type { DesignDraft } from '../../../session/design/workbench.ts';
import type { Protocol } from '../../../sim/protocol/protocol.ts';
import { ScenarioError } from '../../../sim/scenario/errors.ts';
import { createJob } from '../../../workers/job.ts';
import { useAsync } from '../../common/use-async.ts';
import { usePersistentJob } from '../../common/use-job.ts';

/** The state of testing a draft design against its requirements. It never contains the results of an earlier draft. */
export interface DesignJudgingState {
  /** The design, built into a scenario. Undefined while the protocol loads, or if the design cannot run. */
  readonly built?: BuiltDesign & { readonly protocol: Protocol };
  readonly report?: DesignReport | undefined;
  readonly error?: string | undefined;
  /** Judges the design again. Set only if the error may be temporary. */
  readonly retry?: () => void;
}

const createJudgingJob = () =>
  createJob<DesignRequest, DesignReport, DesignReport>((request, { report, startWorker }) =>
    startWorker<DesignProblemApi>().call('judgeDesign', request, report),
  );

/** Builds a draft's design, and judges it in a worker. */
export const useDesignJudging = ({ design, problem }: DesignDraft): DesignJudgingState => {
  const { users } = problem;
  const loaded = useAsync(useCallback(() => loadProtocol(design.protocol), [design.protocol]));
  const protocol = loaded.value;
  const building = useMemo((): DesignJudgingState => {
    try {
      return protocol ? { built: { ...buildDesign(protocol, { users }, design), protocol } } : {};
    } catch (error) {
      if (error instanceof ScenarioError)
        return { error: `This design cannot run. ${error.message}` };
      throw error;
    }
  }, [protocol, users, design]);
  const [job] = useState(createJudgingJob);
  // The request has no title, so that renaming the problem does not restart the job.
  const request = {
    problem: { title: '', users, requirements: listJudged(problem) },
    design,
  };
  const { error, progress, restart, result } = usePersistentJob(job, building.built && request);
  if (loaded.error !== undefined)
    return {
      error: 'The protocol could not be loaded. Check your connection and reload the page.',
    };
  if (error !== undefined)
    return { ...building, error: `The design could not be judged. ${error}`, retry: restart };
  return { ...building, report: result ?? progress };
};
