import { CoursePageFrame, ProblemMessage } from '../../learn/course/CoursePageFrame.tsx';
import frame from '../../learn/course/Frame.module.css';
import { LibraryNavigation } from '../../shell/top-bar/LibraryNavigation.tsx';
import { HistoryChecker } from '../recorded/HistoryChecker.tsx';
import { useLinkedProblem, useProblemDraft } from '../typed-problem/use-problem.ts';

const EXAMPLE = [
  'P1: |--W(x)1---------------|',
  'P2:   |-R(x)1-|',
  'P3:              |-R(x)0-|',
].join('\n');

interface PageProps {
  readonly hash: string;
}

const Checker = ({ hash }: PageProps) => {
  const { linkError, ...checker } = useLinkedProblem(
    'history',
    hash,
    useProblemDraft('history', EXAMPLE),
  );
  return (
    <>
      <ProblemMessage text={linkError} />
      <HistoryChecker {...checker} />
    </>
  );
};

/** The page on which a history is typed and judged. */
export const HistoryPage = ({ hash }: PageProps) => (
  <CoursePageFrame
    title="History checker"
    help="formats/histories"
    navigation={<LibraryNavigation current="history" />}
  >
    <h1>History checker</h1>
    <div className={frame['card']}>
      <p className={frame['note']}>
        Type a line for each process, with time running to the right, or paste a table. W(x)1 writes
        1 to x, and R(x)1 is a read of x that returns 1. Bars or brackets show how long an operation
        lasts. You can also type a schedule of transactions, such as r1(x) w2(x) c2 w1(x) c1.
      </p>
      <Checker hash={hash} />
    </div>
  </CoursePageFrame>
);
