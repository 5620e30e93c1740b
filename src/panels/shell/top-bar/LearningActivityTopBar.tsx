import type { ReactNode } from 'react';
import { presentCommands } from '../../../session/commands/present.ts';
import { useCourseTopBar, useIsInUnit } from '../../../session/course/bar.ts';
import { enterPresentMode } from '../../../session/page/layout.ts';
import { goTo } from '../../../session/routing/opening.ts';
import { Button } from '../../../ui/Button.tsx';
import { PresentIcon } from '../../../ui/icons.tsx';
import type { MenuItem } from '../../../ui/Menu.tsx';
import { usePageArrangement } from '../../common/use-page-arrangement.ts';
import { TopBar } from './TopBar.tsx';

interface LearningActivityTopBarProps {
  readonly helpPage: string;
  /** The Share button. */
  readonly share: ReactNode;
  /** A link to the page that lists all activities of this kind. */
  readonly list?: { readonly label: string; readonly hash: string };
  readonly menuItems?: readonly (MenuItem | false)[];
  readonly children: ReactNode;
}

/**
 * The top bar of a design problem, a challenge or a role play, with Present and Share buttons. On a phone or within a
 * course unit, only Share fits, and Present moves to the menu.
 */
export const LearningActivityTopBar = ({
  children,
  helpPage,
  list,
  menuItems = [],
  share,
}: LearningActivityTopBarProps) => {
  const isInCourse = useCourseTopBar((bar) => bar !== null);
  const isInUnit = useIsInUnit();
  const isWide = usePageArrangement() === 'wide';
  const hasPresent = isWide && !isInUnit;
  const hasList = isWide && !isInCourse;
  const folded = [
    !hasPresent && {
      label: 'Present',
      shortcut: presentCommands.toggle,
      onSelect: enterPresentMode,
    },
    !hasList && list !== undefined && { label: list.label, onSelect: () => goTo(list.hash) },
  ];
  return (
    <TopBar
      helpPage={helpPage}
      menuItems={[...folded, ...menuItems]}
      actions={
        <>
          {hasList && list && <a href={list.hash}>{list.label}</a>}
          {hasPresent && (
            <Button
              large
              variant="bare"
              tip="Enlarge this for a projector"
              shortcut={presentCommands.toggle}
              onClick={enterPresentMode}
            >
              <PresentIcon />
              Present
            </Button>
          )}
          {share}
        </>
      }
    >
      {children}
    </TopBar>
  );
};
