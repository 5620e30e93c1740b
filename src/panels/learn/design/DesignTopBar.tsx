import { useState } from 'react';
import { designAddress, designKey } from '../../../course/design/address.ts';
import { PROBLEMS } from '../../../course/design/problems.ts';
import { loadResult } from '../../../session/course/results.ts';
import { introduce } from '../../../session/design/goal-view.ts';
import type { Draft } from '../../../session/design/workbench.ts';
import { pageLayout } from '../../../session/page/layout.ts';
import { Button } from '../../../ui/Button.tsx';
import { PresentIcon } from '../../../ui/icons.tsx';
import { Menu } from '../../../ui/Menu.tsx';
import { SharePageButton } from '../../author/share/SharePageButton.tsx';
import { TitleButton } from '../../shell/top-bar/TitleButton.tsx';
import { TopBar } from '../../shell/top-bar/TopBar.tsx';

const present = (): void => pageLayout.present(true);

const listProblems = () =>
  PROBLEMS.map((problem, index) => ({
    label: `${index + 1}. ${problem.title}`,
    detail: loadResult(designKey(problem))?.score === 1 ? 'Solved ✓' : undefined,
    onSelect: () => location.assign(designAddress({ problem })),
  }));

/** The top bar of a design problem, whose title leads to the others. */
export const DesignTopBar = ({
  draft,
  isWide,
}: {
  readonly draft: Draft;
  readonly isWide: boolean;
}) => {
  const { problem } = draft;
  const [anchor, setAnchor] = useState<HTMLElement | null>(null);
  return (
    <TopBar
      helpPage="course/design-problems"
      menuItems={[!isWide && { label: 'Present', shortcut: 'P', onSelect: present }]}
      actions={
        <>
          {isWide && (
            <Button
              large
              look="bare"
              tip="Enlarge the problem for a projector"
              shortcut="P"
              onClick={present}
            >
              <PresentIcon />
              Present
            </Button>
          )}
          <SharePageButton
            pageNow={() => ({
              title: problem.title,
              hash: designAddress({ problem, attempt: draft }),
              isHomework: true,
            })}
          />
        </>
      }
    >
      <TitleButton
        context={introduce(problem).context}
        title={problem.title}
        action="Open another design problem"
        popup="menu"
        onClick={({ currentTarget }) => setAnchor(anchor ? null : currentTarget)}
      />
      {anchor && (
        <Menu
          groups={[listProblems()]}
          anchor={anchor}
          side="bottom"
          onClose={() => setAnchor(null)}
        />
      )}
    </TopBar>
  );
};
