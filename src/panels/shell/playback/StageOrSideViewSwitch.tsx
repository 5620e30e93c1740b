import { sideViewCommands } from '../../../session/commands/side-view.ts';
import { VISIBLE_VIEW_CHOICES, type VisibleViews } from '../../../session/page/layout.ts';
import { Button } from '../../../ui/Button.tsx';
import styles from './PresenterPlaybackBar.module.css';

interface StageOrSideViewSwitchProps {
  readonly labels: Readonly<Record<VisibleViews, string>>;
  readonly shown: VisibleViews;
  readonly onChange: (pictures: VisibleViews) => void;
}

/** The buttons in a presentation that choose whether to show the stage, the view beside it, or both. */
export const StageOrSideViewSwitch = ({ labels, onChange, shown }: StageOrSideViewSwitchProps) => (
  <div className={styles['buttons']} role="group" aria-label="Show">
    {VISIBLE_VIEW_CHOICES.map((each) => (
      <Button
        key={each}
        variant="bare"
        aria-pressed={each === shown}
        tip={`Show the ${labels.stage.toLowerCase()}, the ${labels.side.toLowerCase()} or both`}
        shortcut={sideViewCommands.cycle}
        onClick={() => onChange(each)}
      >
        {labels[each]}
      </Button>
    ))}
  </div>
);
