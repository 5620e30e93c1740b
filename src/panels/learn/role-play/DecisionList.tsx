import type { ReactNode } from 'react';
import { MARKS } from '../../../hunt/role-play/marks.ts';
import type { RolePlayController } from '../../../session/role-play/player.ts';
import { ChevronIcon } from '../../../ui/icons.tsx';
import type { MenuItem } from '../../../ui/Menu.tsx';
import { MenuButton } from '../../../ui/MenuButton.tsx';

const listDecisions = ({ ask, decisions, store }: RolePlayController): readonly MenuItem[] => {
  const { firstChoices, index: current } = store.getState();
  return decisions.map(({ title }, index) => {
    const first = firstChoices[index];
    return {
      label: `${index + 1}. ${title}`,
      detail: first && first !== 'revealed' ? MARKS[first.kind].name : undefined,
      isCurrent: index === current,
      onSelect: () => ask(index),
    };
  });
};

interface DecisionListProps {
  readonly player: RolePlayController;
  /** The present decision's number. */
  readonly children: ReactNode;
}

/**
 * A menu button that opens any of the role play's decisions. It lists each by title, and says whether the user's first
 * choice there was correct.
 */
export const DecisionList = ({ children, player }: DecisionListProps) => (
  <MenuButton variant="bare" tip="Go to any decision" groups={() => [listDecisions(player)]}>
    {children}
    <ChevronIcon />
  </MenuButton>
);
