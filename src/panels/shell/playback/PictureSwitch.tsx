import { sideViewCommands } from '../../../session/commands/side-view.ts';
import { PICTURES, type Pictures } from '../../../session/page/layout.ts';
import { Button } from '../../../ui/Button.tsx';
import styles from './PlayerBar.module.css';

interface PictureSwitchProps {
  readonly labels: Readonly<Record<Pictures, string>>;
  readonly shown: Pictures;
  readonly onChange: (pictures: Pictures) => void;
}

/** Present's choice between the stage, the view beside it and both. */
export const PictureSwitch = ({ labels, onChange, shown }: PictureSwitchProps) => (
  <div className={styles['buttons']} role="group" aria-label="Show">
    {PICTURES.map((each) => (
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
