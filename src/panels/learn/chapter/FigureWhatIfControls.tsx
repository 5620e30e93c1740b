import { useId } from 'react';
import type { LoadedControl } from '../../../course/chapters/changes.ts';
import { Button } from '../../../ui/Button.tsx';
import { Slider } from '../../../ui/Slider.tsx';
import { Switch } from '../../../ui/Switch.tsx';
import styles from './Chapter.module.css';

interface ControlProps {
  readonly control: LoadedControl;
  readonly position: number;
  readonly onMove: (position: number) => void;
}

const Control = ({ control: { kind, label, positions }, onMove, position }: ControlProps) => {
  const id = useId();
  const valueText = positions[position]?.label ?? '';
  if (kind === 'switch')
    return (
      <div>
        <Switch id={id} label={label} on={position === 1} onChange={(on) => onMove(Number(on))} />
        <label htmlFor={id}>{label}</label>
      </div>
    );
  if (kind === 'slider')
    return (
      <div>
        {label}
        <Slider
          label={label}
          minimum={0}
          maximum={positions.length - 1}
          step={1}
          value={position}
          valueText={valueText}
          onChange={onMove}
        />
        <b>{valueText}</b>
      </div>
    );
  return (
    <div role="group" aria-label={label}>
      {label}
      {positions.map((each, index) => (
        <Button
          key={each.label}
          {...(index === position && { variant: 'strong' })}
          aria-pressed={index === position}
          onClick={() => onMove(index)}
        >
          {each.label}
        </Button>
      ))}
    </div>
  );
};

/** The controls that change a figure's run, and Reset. */
export const FigureWhatIfControls = ({
  controls,
  onChange,
  positions,
}: {
  readonly controls: readonly LoadedControl[];
  readonly positions: readonly number[];
  readonly onChange: (positions: readonly number[]) => void;
}) => (
  <div role="group" aria-label="Change the run" className={styles['whatIf']}>
    {controls.map((control, index) => (
      <Control
        key={control.label}
        control={control}
        position={positions[index] ?? control.initial}
        onMove={(position) => onChange(positions.with(index, position))}
      />
    ))}
    <Button onClick={() => onChange(controls.map(({ initial }) => initial))}>Reset</Button>
  </div>
);
