import type { LinkedProblem } from '../../../course/design/address.ts';
import { describeDesign } from '../../../course/design/describe-design.ts';
import { describeRequirement } from '../../../course/design/problem.ts';
import { problemIntroductionOf } from '../../../session/design/goal-view.ts';
import { listDesignServers } from '../../../session/design/map-view.ts';
import { scoreDesignDraft } from '../../../session/design/score-view.ts';
import { ProblemMessage } from '../course/CoursePageFrame.tsx';
import { DesignMap } from '../design/DesignMap.tsx';
import { useDesignJudging } from '../design/use-design-judging.ts';
import styles from './Handout.module.css';

/** A design problem's task and requirements, and the map of the design with which its slide opens. */
export const StaticDesignProblem = ({ attempt, problem }: LinkedProblem) => {
  const { design, dropped } = attempt ?? { design: problem.start, dropped: [] };
  const draft = { problem, design, dropped, source: 'link' } as const;
  const { built, error, report } = useDesignJudging(draft);
  const score = scoreDesignDraft(draft, report, undefined);
  const { difficulty, task } = problemIntroductionOf(problem);
  const shown = built?.design ?? design;
  const name = attempt ? 'proposed design' : 'starting design';
  return (
    <>
      <p>
        <b>{task}</b> {difficulty}
      </p>
      <ul className={styles['list']}>
        {[...problem.requirements.entries()].map(([index, requirement]) => (
          <li key={index}>
            {describeRequirement(requirement)}
            {dropped.includes(index) && ' (dropped)'}
            {report?.verdicts[index]?.isMet === false && <b> (not met by the {name})</b>}
          </li>
        ))}
      </ul>
      {score && <p>{`${score.goal} ${score.text}`}</p>}
      <ProblemMessage text={error} />
      <p>
        <b>The {name}:</b> {describeDesign(design)}.
      </p>
      <div className={styles['map']} inert>
        <DesignMap
          design={shown}
          servers={listDesignServers(shown, built)}
          users={problem.users}
          report={report}
          onChange={() => {}}
        />
      </div>
    </>
  );
};
