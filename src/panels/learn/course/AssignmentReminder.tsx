import { useState } from 'react';
import type { FollowedCourse } from '../../../session/course/context.ts';
import { rememberAssignment } from '../../../session/course/last-assignment.ts';
import { itemAddress, screenKey } from '../../../session/course/position.ts';
import { useSession } from '../../../session/store.ts';
import { CrossIcon } from '../../../ui/icons.tsx';
import styles from './CourseStrip.module.css';

/** Warns that an assigned item is open outside its assignment, as in a new tab. */
export const AssignmentReminder = ({ path }: { readonly path: FollowedCourse }) => {
  const screen = useSession((state) => screenKey(state, path));
  const [isDismissed, setDismissed] = useState(false);
  const index = path.steps.findIndex(({ match }) => match === screen);
  if (index < 0 || isDismissed) return null;
  const dismiss = (): void => {
    rememberAssignment(null);
    setDismissed(true);
  };
  return (
    <nav className={styles['strip']} aria-label="Course">
      <a href={itemAddress(path.address, index)}>
        Answers here do not count. Open this in {path.title}
      </a>
      <button type="button" aria-label="Dismiss" onClick={dismiss}>
        <CrossIcon />
      </button>
    </nav>
  );
};
