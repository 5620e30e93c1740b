import { loadProtocol } from '../../protocols/index.ts';
import { type DesignReport, judgeDesign } from './judge-design.ts';
import type { DesignProblem, LearnerDesign } from './problem.ts';

/** A design to judge. */
export interface DesignRequest {
  readonly problem: DesignProblem;
  readonly design: LearnerDesign;
}

/** Like `judgeDesign`, for plain data. */
export const judgeRequest = async (
  { design, problem }: DesignRequest,
  report: (progress: DesignReport) => void,
  isEnough?: (progress: DesignReport) => boolean,
): Promise<DesignReport> => {
  const protocol = await loadProtocol(design.protocol);
  if (protocol === null) throw new Error(`There is no protocol "${design.protocol}".`);
  return judgeDesign(protocol, problem, design, report, isEnough);
};

/** The worker's part in design problems. */
export type DesignProblemApi = {
  readonly judgeDesign: (
    request: DesignRequest,
    report: (progress: DesignReport) => void,
  ) => Promise<DesignReport>;
};
