import { useEffect, useLayoutEffect, useMemo, useState } from 'react';
import { useShallow } from 'zustand/react/shallow';
import { type CourseBar, useCourseBar } from '../../../session/course/bar.ts';
import { courseLinksAt } from '../../../session/course/bar-links.ts';
import { NO_COURSE, useCourseContext } from '../../../session/course/context.ts';
import { lastAssignment, rememberAssignment } from '../../../session/course/last-assignment.ts';
import { guardOpenQuestions } from '../../../session/course/open-question.ts';
import { findPosition, type Position, screenKey } from '../../../session/course/position.ts';
import { useWorkStorage } from '../../../session/course/storage.ts';
import { guardUnsavedWork, storageProblemOf } from '../../../session/course/watch-work.ts';
import { enterFullScreen } from '../../../session/page/full-screen.ts';
import { usePageLayout } from '../../../session/page/layout.ts';
import { session, useSession } from '../../../session/store.ts';
import { loadAnswers } from '../../../session/story/answers.ts';
import { lazyComponent } from '../../../ui/lazy-component.tsx';
import { BackLink, OnwardLinks } from '../../shell/top-bar/CourseLinks.tsx';
import { AssignmentReminder } from './AssignmentReminder.tsx';
import styles from './CourseStrip.module.css';

const AttemptNotices = lazyComponent(
  async () => (await import('./AttemptNotices.tsx')).AttemptNotices,
);

const leave = (): void => {
  useCourseContext.setState(NO_COURSE);
  rememberAssignment(null);
  const { run } = session.store.getState();
  if (run !== null)
    session.store.setState({ answers: loadAnswers(run.protocol.scenarios, run.scenario) });
};

/** Keeps the course's context in step with the screen. Returns the position, and that of the item that was open last. */
const usePositions = (): readonly [now: Position | null, last: Position | null] => {
  const context = useCourseContext(
    useShallow(({ course, isDetour = false, lesson, opened, scope }) => ({
      course,
      isDetour,
      lesson,
      opened,
      scope,
    })),
  );
  const screen = useSession((state) => screenKey(state, context.course, context.lesson));
  const isOpeningLink = useSession((state) => state.isOpeningLink);
  const position = useMemo(() => findPosition(context, screen), [context, screen]);
  useEffect(() => useCourseContext.setState({ next: position?.next ?? null }), [position]);
  useEffect(() => {
    // An item can also be reached by the browser's Back button, or by a link to a later moment.
    // A lecture repeats runs, so its place is recorded, and never guessed.
    if (
      !isOpeningLink &&
      context.opened === undefined &&
      position?.path === context.course &&
      position.path.texts === undefined &&
      position.index >= 0
    )
      useCourseContext.setState({ opened: position.index });
  }, [context, isOpeningLink, position]);
  const [lastScreen, setLastScreen] = useState('');
  if (position?.next && lastScreen !== screen) setLastScreen(screen);
  return [position, useMemo(() => findPosition(context, lastScreen), [context, lastScreen])];
};

const useBar = (): CourseBar | null => {
  const [position, last] = usePositions();
  const isAssigned = useCourseContext(({ scope }) => scope !== '');
  const isOnPlatform = useWorkStorage((storage) => storage.isOnPlatform);
  const problem = useWorkStorage(storageProblemOf);
  return useMemo(() => {
    if (position === null) return null;
    const label = `Leave ${position.path.units ? 'the course' : position.path.title}`;
    const fullScreen = document.fullscreenEnabled && {
      label: 'Full screen',
      onSelect: enterFullScreen,
    };
    return {
      ...courseLinksAt(position, { isAssigned, isOnPlatform, last }),
      problem,
      menuItem: isOnPlatform ? fullScreen : { label, onSelect: leave },
    };
  }, [position, isAssigned, isOnPlatform, last, problem]);
};

/** Follows the user through a course or lesson, and gives the top bar its links. An embed has no top bar, so it gets a strip. */
export const CourseFollower = () => {
  const bar = useBar();
  const isEmbedded = usePageLayout((layout) => layout.isEmbedded);
  const isPresenting = usePageLayout((layout) => layout.isPresenting);
  const isAssigned = useCourseContext(({ scope }) => scope !== '');
  useEffect(guardOpenQuestions, []);
  useEffect(guardUnsavedWork, []);
  useLayoutEffect(() => {
    useCourseBar.setState(isEmbedded ? null : bar, true);
    return () => useCourseBar.setState(null, true);
  }, [bar, isEmbedded]);
  if ('scorm' in document.documentElement.dataset && !isEmbedded) return <AttemptNotices />;
  if (isPresenting) return null;
  if (!isEmbedded) {
    // The course has many items that an assignment can list too.
    const path = isAssigned ? null : lastAssignment();
    return path && <AssignmentReminder path={path} />;
  }
  if (bar === null) return null;
  return (
    <div className={styles['strip']}>
      <BackLink {...bar} />
      <OnwardLinks {...bar} steps={[]} />
    </div>
  );
};
