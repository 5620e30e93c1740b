import { useState } from 'react';
import { designAddress, designKey } from '../../../course/design/address.ts';
import { PROBLEMS } from '../../../course/design/problems.ts';
import { loadStoredResult } from '../../../session/course/results.ts';
import { problemIntroductionOf } from '../../../session/design/goal-view.ts';
import type { DesignDraft } from '../../../session/design/workbench.ts';
import { goTo } from '../../../session/routing/opening.ts';
import { Menu } from '../../../ui/Menu.tsx';
import type { SharedPage } from '../../author/share/SharePage.tsx';
import { SharePageButton } from '../../author/share/SharePageButton.tsx';
import { LearningActivityTopBar } from '../../shell/top-bar/LearningActivityTopBar.tsx';
import { TitleButton } from '../../shell/top-bar/TitleButton.tsx';

const listProblems = () =>
  PROBLEMS.map((problem, index) => ({
    label: `${index + 1}. ${problem.title}`,
    detail: loadStoredResult(designKey(problem))?.score === 1 ? 'Solved ✓' : undefined,
    onSelect: () => goTo(designAddress({ problem })),
  }));

/** The top bar of a design problem. Its title opens a menu of all the problems. */
export const DesignTopBar = ({
  draft,
  pageNow,
}: {
  readonly draft: DesignDraft;
  readonly pageNow: () => SharedPage;
}) => {
  const { problem } = draft;
  const [anchor, setAnchor] = useState<HTMLElement | null>(null);
  return (
    <LearningActivityTopBar
      helpPage="course/design-problems"
      share={<SharePageButton pageNow={pageNow} keepsAddress />}
    >
      <TitleButton
        context={problemIntroductionOf(problem).context}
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
    </LearningActivityTopBar>
  );
};
