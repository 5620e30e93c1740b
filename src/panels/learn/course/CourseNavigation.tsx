import type { ComponentProps } from 'react';
import { activeCourseAddress, useCourseContext } from '../../../session/course/context.ts';
import { useWorkStorage } from '../../../session/course/storage.ts';
import { SubNavigation } from '../../../ui/SubNavigation.tsx';

interface CourseNavigationProps extends Pick<ComponentProps<typeof SubNavigation>, 'inner'> {
  readonly current: 'units' | 'practice' | 'teach';
}

/**
 * The links to the course's three pages: Units, Practice and Teach. They are hidden on a learning platform, which shows
 * only what the lecturer has packaged.
 */
export const CourseNavigation = (props: CourseNavigationProps) => {
  const address = useCourseContext(activeCourseAddress);
  const isOnPlatform = useWorkStorage((storage) => storage.isOnPlatform);
  const links = [
    { id: 'units', label: 'Units', href: address },
    { id: 'practice', label: 'Practice', href: '#/course/practice' },
    { id: 'teach', label: 'Teach', href: '#/course/teach' },
  ];
  return !isOnPlatform && <SubNavigation label="Parts of the course" links={links} {...props} />;
};
