import { Card, CoursePageFrame, ProblemMessage } from '../../learn/course/CoursePageFrame.tsx';
import frame from '../../learn/course/Frame.module.css';
import { LibraryNavigation } from '../../shell/top-bar/LibraryNavigation.tsx';
import { HistoryChecker } from '../recorded/HistoryChecker.tsx';
import { AnomalyTable } from '../recorded/isolation/AnomalyTable.tsx';
import { useScheduleDraft } from '../recorded/isolation/ScheduleEditor.tsx';
import { useLinkedProblem } from '../typed-problem/use-problem.ts';

interface PageProps {
  readonly hash: string;
}

const Checker = ({ hash }: PageProps) => {
  const { linkError, ...checker } = useLinkedProblem('isolation', hash, useScheduleDraft());
  return (
    <>
      <ProblemMessage text={linkError} />
      <HistoryChecker isForSchedules {...checker} />
    </>
  );
};

/** The page with the schedule editor and the table of anomalies. */
export const IsolationLevelsPage = ({ hash }: PageProps) => (
  <CoursePageFrame
    title="Schedule checker"
    help="formats/schedules"
    navigation={<LibraryNavigation current="isolation" />}
  >
    <h1>Schedule checker</h1>
    <Card title="Check a schedule">
      <p className={frame['note']}>
        Type the steps in order, or paste a table. r1(x) is a read of x by T1, w2(x) is a write by
        T2, and c1 and a1 commit and abort T1. You can also{' '}
        <a href="#/concurrency-control/free-play">interleave two transactions by hand</a>.
      </p>
      <Checker hash={hash} />
    </Card>
    <Card title="What each method prevents">
      <AnomalyTable />
    </Card>
  </CoursePageFrame>
);
