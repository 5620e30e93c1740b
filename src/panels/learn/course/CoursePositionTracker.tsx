import { useEffect, useLayoutEffect, useMemo, useState } from 'react';
import { useShallow } from 'zustand/react/shallow';
import { type CourseTopBarState, useCourseTopBar } from '../../../session/course/bar.ts';
import { courseLinksAt } from '../../../session/course/bar-links.ts';
import { NO_COURSE, useCourseContext } from '../../../session/course/context.ts';
import { lastAssignment, rememberAssignment } from '../../../session/course/last-assignment.ts';
import { preventSkippingQuestions } from '../../../session/course/open-question.ts';
import {
  type CoursePosition,
  findCoursePosition,
  screenKey,
} from '../../../session/course/position.ts';
import { useWorkStorage } from '../../../session/course/storage.ts';
import { guardUnsavedWork, storageProblemOf } from '../../../session/course/watch-work.ts';
import { enterFullScreen } from '../../../session/page/full-screen.ts';
import { usePageLayout } from '../../../session/page/layout.ts';
import { pageSession, useSession } from '../../../session/store.ts';
import { loadAnswers } from '../../../session/story/answers.ts';
import { lazyComponent } from '../../../ui/lazy-component.tsx';
import { BackLink, NextCourseItemLinks } from '../../shell/top-bar/CourseLinks.tsx';
import { AssignmentReminder } from './AssignmentReminder.tsx';
import styles from './CourseStrip.module.css';

const AttemptNotices = lazyComponent(
  async () => (await import('./ScormAttemptNotices.tsx')).ScormAttemptNotices,
);

const leave = (): void => {
  useCourseContext.setState(NO_COURSE);
  rememberAssignment(null);
  const { run } = pageSession.store.getState();
  if (run !== null)
    pageSession.store.setState({ answers: loadAnswers(run.protocol.scenarios, run.scenario) });
};

/**
 * Keeps the course context's `next` and `opened` in step with what is on screen. Returns the user's position in the
 * course, and the position of the item that was open last.
 */
const usePositions = (): readonly [now: CoursePosition | null, last: CoursePosition | null] => {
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
  const position = useMemo(() => findCoursePosition(context, screen), [context, screen]);
  useEffect(() => useCourseContext.setState({ next: position?.next ?? null }), [position]);
  useEffect(() => {
    // Infers which item is open from the screen, because the browser's Back button or a link to a later moment can also
    // reach an item. This is skipped in a lecture, which may show the same run several times and so records its
    // position explicitly.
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
  return [position, useMemo(() => findCoursePosition(context, lastScreen), [context, lastScreen])];
};

const useBar = (): CourseTopBarState | null => {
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

/**
 * Tracks the user's position in a course or lesson, and gives the top bar its links. An embed has no top bar, so there
 * it renders the links in a strip.
 */
export const CoursePositionTracker = () => {
  const bar = useBar();
  const isEmbedded = usePageLayout((layout) => layout.isEmbedded);
  const isPresenting = usePageLayout((layout) => layout.isPresenting);
  const isAssigned = useCourseContext(({ scope }) => scope !== '');
  useEffect(preventSkippingQuestions, []);
  useEffect(guardUnsavedWork, []);
  useLayoutEffect(() => {
    useCourseTopBar.setState(isEmbedded ? null : bar, true);
    return () => useCourseTopBar.setState(null, true);
  }, [bar, isEmbedded]);
  if ('scorm' in document.documentElement.dataset && !isEmbedded) return <AttemptNotices />;
  if (isPresenting) return null;
  if (!isEmbedded) {
    // Outside an assignment, warns if the open item belongs to the last assignment. This applies in the built-in course
    // too, since an assignment can list many of the same items.
    const path = isAssigned ? null : lastAssignment();
    return path && <AssignmentReminder path={path} />;
  }
  if (bar === null) return null;
  return (
    <div className={styles['strip']}>
      <BackLink {...bar} />
      <NextCourseItemLinks {...bar} steps={[]} />
    </div>
  );
};
