import type { ReactNode } from 'react';
import { speedCommands } from '../../../session/commands/speed.ts';
import {
  SPEED_SLIDER_RANGE,
  sliderPositionToSpeed,
  speedToSliderPosition,
} from '../../../session/playback/player.ts';
import { pageSession, useSession } from '../../../session/store.ts';
import { speedText } from '../../../session/text/format.ts';
import { Button } from '../../../ui/Button.tsx';
import { Popover } from '../../../ui/Popover.tsx';
import { Slider } from '../../../ui/Slider.tsx';
import styles from './Speed.module.css';

interface SpeedSliderProps {
  readonly speed: number;
  readonly onChange: (speed: number) => void;
  /** Content to render between the speed's text and the slider. */
  readonly children?: ReactNode;
}

/** Shows and changes the simulated time per real second. */
const SpeedSlider = ({ speed, onChange, children }: SpeedSliderProps) => (
  <div className={styles['speed']}>
    <output className={styles['rate']}>{speedText(speed)}</output>
    {children}
    <div className={styles['slider']}>
      <Slider
        label="Speed"
        minimum={SPEED_SLIDER_RANGE.minimum}
        maximum={SPEED_SLIDER_RANGE.maximum}
        step={SPEED_SLIDER_RANGE.step}
        value={speedToSliderPosition(speed)}
        valueText={speedText(speed)}
        onChange={(place) => onChange(sliderPositionToSpeed(place))}
      />
    </div>
  </div>
);

const Speed = () => {
  const speed = useSession((state) => state.speed);
  const hasConstantSpeed = useSession((state) => state.hasConstantSpeed);
  return (
    <SpeedSlider speed={speed} onChange={pageSession.setSpeed}>
      <Button
        variant="link"
        aria-pressed={!hasConstantSpeed}
        tip={
          hasConstantSpeed
            ? 'Speed is constant. Press to fast-forward through idle periods'
            : 'Idle periods are fast-forwarded. Press for constant speed'
        }
        shortcut={speedCommands.toggleConstant}
        onClick={() => pageSession.setConstantSpeed(!hasConstantSpeed)}
      >
        {hasConstantSpeed ? 'constant' : 'slow near key events'}
      </Button>
    </SpeedSlider>
  );
};

interface SpeedPopoverProps {
  readonly anchor: HTMLElement;
  readonly onClose: () => void;
}

/** Shows the speed controls above a button. */
export const SpeedPopover = ({ anchor, onClose }: SpeedPopoverProps) => (
  <Popover title="Simulated time per real second" anchor={anchor} side="top" onClose={onClose}>
    <Speed />
  </Popover>
);
