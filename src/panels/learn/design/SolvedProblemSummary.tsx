import { describeDesign } from '../../../course/design/describe-design.ts';
import { DESIGN_OPTIONS } from '../../../course/design/design-options.ts';
import type { DesignReport } from '../../../course/design/judge-design.ts';
import { type DesignSolution, describeRequirement } from '../../../course/design/problem.ts';
import {
  findOtherSolution,
  listCaveats,
  listTradeOffs,
} from '../../../course/design/trade-offs.ts';
import { describeSmallerSolution } from '../../../session/design/goal-view.ts';
import type { DesignScore } from '../../../session/design/score-view.ts';
import type { DesignDraft } from '../../../session/design/workbench.ts';
import { Button } from '../../../ui/Button.tsx';
import styles from './DesignGoalPanel.module.css';

interface SolvedProblemSummaryProps {
  readonly draft: DesignDraft;
  readonly report: DesignReport;
  readonly score: DesignScore | undefined;
  readonly onShow: (solution: DesignSolution) => void;
}

const NO_COST = 'Nothing that these runs show, beyond the cost of its servers.';

/** Shows a solved problem's lesson, the design's trade-offs and another solution. */
export const SolvedProblemSummary = ({
  draft,
  onShow,
  report,
  score,
}: SolvedProblemSummaryProps) => {
  const { design, dropped, problem, source } = draft;
  const prepared = 'id' in problem ? problem : undefined;
  const shown = prepared?.solutions.find(
    (each) => each.dropped === dropped[0] && describeDesign(each.design) === describeDesign(design),
  );
  // If the problem has a best time to beat, the lesson is hidden until the user matches it, and no other solution is
  // shown. Both would give the best design away.
  const hasLesson = prepared && (!score || score.isRecord);
  const other = prepared && !score ? findOtherSolution(prepared, design) : undefined;
  const otherDrop = problem.requirements[other?.dropped ?? -1];
  const costs = report.isComplete
    ? listTradeOffs(problem, report.rows)
    : ['Running the other failures…'];
  const kept = problem.requirements.filter((_, index) => !dropped.includes(index));
  const isOwn = source === 'learner' || source === 'start';
  return (
    <section className={styles['card']} aria-label="Solution" data-tone="good">
      <h2>{`${isOwn ? 'Solved' : 'A solution'} with ${design.servers.length} servers`}</h2>
      {hasLesson && <p>{`${prepared.lesson} ${describeSmallerSolution(problem, draft)}`}</p>}
      {shown && <p>{shown.text}</p>}
      <h3>What this design gave up</h3>
      <ul>
        {(costs.length > 0 ? costs : [NO_COST]).map((cost) => (
          <li key={cost}>{cost}</li>
        ))}
      </ul>
      {other && (
        <>
          <h3>Another solution: {DESIGN_OPTIONS[other.design.protocol].title}</h3>
          <p>
            {otherDrop && `It drops “${describeRequirement(otherDrop)}”. `}
            {other.text}{' '}
            <Button variant="link" onClick={() => onShow(other)}>
              Show it on the map
            </Button>
          </p>
        </>
      )}
      <small>{listCaveats({ ...problem, requirements: kept }, design).join(' ')}</small>
    </section>
  );
};
