import { useState } from 'react';
import { useStore } from 'zustand';
import type { OpenedComparison } from '../../../session/comparison/open-comparison.ts';
import { openInSimulator } from '../../../session/comparison/page-comparison.ts';
import type { RunComparison } from '../../../session/state.ts';
import { Dialog } from '../../../ui/Dialog.tsx';
import { DotsIcon } from '../../../ui/icons.tsx';
import type { MenuGroups } from '../../../ui/Menu.tsx';
import { MenuButton } from '../../../ui/MenuButton.tsx';
import { NodeDifferences } from './NodeDifferences.tsx';

interface ComparisonMenuProps {
  readonly comparison: RunComparison;
  readonly opened: OpenedComparison;
  /** Says how the runs differ. */
  readonly about: string;
  readonly showsFigure: boolean;
  readonly onFigure: (showsFigure: boolean) => void;
  readonly onDetail: (detail: 'main' | 'all') => void;
}

const Differences = ({ player }: Pick<OpenedComparison, 'player'>) => {
  useStore(player.store);
  const [one, other] = player.sides;
  if (one === undefined || other === undefined) return null;
  return (
    <NodeDifferences
      labels={[one.label, other.label]}
      runs={[one.session.playback.theRun(), other.session.playback.theRun()]}
    />
  );
};

/** The "More tools" menu of two runs side by side. */
export const ComparisonMenu = (props: ComparisonMenuProps) => {
  const { about, comparison, onDetail, onFigure, opened, showsFigure } = props;
  const { detail, plan, player } = opened;
  const { difference } = player;
  const [showsDifferences, setShowsDifferences] = useState(false);
  const showDifferences = (): void => {
    player.pause();
    setShowsDifferences(true);
  };
  const groups = (): MenuGroups => [
    [
      { label: 'Replay', onSelect: player.replay },
      plan.endsOnHarm &&
        detail !== undefined && {
          label: detail === 'main' ? 'Show every step' : 'Show the main steps',
          onSelect: () => onDetail(detail === 'main' ? 'all' : 'main'),
        },
      difference !== null &&
        detail !== 'main' && {
          label: 'Key difference',
          detail: `step ${difference + 1}`,
          onSelect: () => player.jumpTo(difference),
        },
    ],
    [
      {
        label: showsFigure ? 'Show clusters' : 'Show figures',
        onSelect: () => onFigure(!showsFigure),
      },
      { label: 'Show what differs', onSelect: showDifferences },
    ],
    ([0, 1] as const).map((side) => ({
      label: `Open “${comparison.sides[side].label}” in the simulator`,
      onSelect: () => openInSimulator(comparison, opened, side),
    })),
  ];
  return (
    <>
      <MenuButton variant="bare" large aria-label="More tools" groups={groups}>
        <DotsIcon />
      </MenuButton>
      {showsDifferences && (
        <Dialog title="What differs" onClose={() => setShowsDifferences(false)}>
          <p>{about}</p>
          <Differences player={player} />
        </Dialog>
      )}
    </>
  );
};
