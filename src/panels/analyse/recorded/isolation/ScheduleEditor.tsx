import { useProblemDraft } from '../../typed-problem/use-problem.ts';
import { HistoryChecker } from '../HistoryChecker.tsx';

/** Returns the schedule that the user typed last, or an example, and a function that stores a new one. */
export const useScheduleDraft = () => useProblemDraft('schedule', 'r1(x) w2(x) c2 w1(x) c1');

/** A box in which a schedule is typed, judged and played. */
export const ScheduleEditor = () => {
  const [problem, setProblem] = useScheduleDraft();
  return <HistoryChecker isForSchedules problem={problem} onChange={setProblem} />;
};
