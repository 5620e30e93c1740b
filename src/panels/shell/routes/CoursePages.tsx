import type { ChapterViews } from '../../learn/chapter/LiveFigure.tsx';
import { CoursePage } from '../../learn/course/CoursePage.tsx';
import type { HandoutViews } from '../../learn/handout/Stills.tsx';
import { StageContext } from '../../learn/slides/stage-context.ts';
import { lazyPage } from './lazy-page.tsx';

const EditorPage = lazyPage(
  async () => (await import('../../learn/course/editor/CourseEditorPage.tsx')).CourseEditorPage,
);
const MarkingPage = lazyPage(
  async () => (await import('../../learn/course/marking/MarkingPage.tsx')).MarkingPage,
);
const DiagramPage = lazyPage(
  async () => (await import('../../analyse/diagram-editor/DiagramPage.tsx')).DiagramPage,
);
const HistoryPage = lazyPage(
  async () => (await import('../../analyse/history-page/HistoryPage.tsx')).HistoryPage,
);
const IsolationPage = lazyPage(
  async () =>
    (await import('../../analyse/history-page/IsolationLevelsPage.tsx')).IsolationLevelsPage,
);
const ExercisePage = lazyPage(
  async () => (await import('../../learn/course/exercises/ExercisePage.tsx')).ExercisePage,
);
const CheckPage = lazyPage(async () => (await import('../../learn/checks/QuizPage.tsx')).QuizPage);
const ReviewPage = lazyPage(
  async () => (await import('../../learn/checks/MissedQuestionsPage.tsx')).MissedQuestionsPage,
);

const ChapterPage = lazyPage(
  async () => (await import('../../learn/chapter/ChapterPage.tsx')).ChapterPage,
);

const LessonPage = lazyPage(
  async () => (await import('../../learn/chapter/LessonPage.tsx')).LessonPage,
);
const PracticePage = lazyPage(
  async () => (await import('../../learn/course/practice/PracticePage.tsx')).PracticePage,
);
const TeachPage = lazyPage(
  async () => (await import('../../learn/course/TeachPage.tsx')).TeachPage,
);

const HandoutPage = lazyPage(
  async () => (await import('../../learn/handout/HandoutPage.tsx')).HandoutPage,
);

const PRACTICE = /^#\/(course\/practice|labs|challenge|design|exercise\/?($|\?))/;

/**
 * Renders the page for an address under `#/course`, `#/chapter`, `#/lesson` or `#/exercise`, or for a list of practice
 * items such as `#/labs`.
 */
export const CoursePages = ({
  hash,
  views,
  seatedStage,
}: {
  readonly hash: string;
  readonly views: ChapterViews;
  /** Renders the stage with its frame loop, optionally with the servers in a given order. */
  readonly seatedStage: HandoutViews['stage'];
}) => {
  if (hash.startsWith('#/chapter')) return <ChapterPage key={hash} hash={hash} views={views} />;
  if (hash.startsWith('#/lesson')) return <LessonPage key={hash} hash={hash} views={views} />;
  if (PRACTICE.test(hash)) return <PracticePage key={hash} hash={hash} />;
  if (hash.startsWith('#/course/teach')) return <TeachPage />;
  if (hash.startsWith('#/course/edit')) return <EditorPage key={hash} hash={hash} />;
  if (hash.startsWith('#/course/diagram')) return <DiagramPage key={hash} hash={hash} />;
  if (hash.startsWith('#/course/history')) return <HistoryPage key={hash} hash={hash} />;
  if (hash.startsWith('#/course/isolation')) return <IsolationPage key={hash} hash={hash} />;
  if (hash.startsWith('#/course/mark')) return <MarkingPage key={hash} hash={hash} />;
  if (hash.startsWith('#/exercise/check/')) return <CheckPage key={hash} hash={hash} />;
  if (hash.startsWith('#/exercise/review')) return <ReviewPage />;
  if (hash.startsWith('#/exercise')) return <ExercisePage key={hash} hash={hash} />;
  return (
    <StageContext value={seatedStage()}>
      {hash.startsWith('#/course/read/') ? (
        <HandoutPage key={hash} hash={hash} views={{ ...views, stage: seatedStage }} />
      ) : (
        <CoursePage key={hash} hash={hash} />
      )}
    </StageContext>
  );
};
