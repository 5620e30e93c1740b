import type { Figure } from '../../../sim/protocol/figure.ts';
import type { Protocol } from '../../../sim/protocol/protocol.ts';
import { Button } from '../../../ui/Button.tsx';
import { NumberField } from '../../../ui/NumberField.tsx';
import styles from './SideView.module.css';
import { openSideBySideRuns } from './show-contrast.ts';

interface FigureControlsProps {
  readonly figure: Figure;
  readonly protocol: Protocol;
  readonly onChange: (name: string, value: number) => void;
}

/** The number fields and the comparison button of an interactive figure. */
export const FigureControls = ({
  figure: { controls = [], comparison },
  protocol,
  onChange,
}: FigureControlsProps) => (
  <div className={styles['controls']}>
    {controls.map(({ name, ...field }) => (
      <div key={name}>
        {field.label}
        <NumberField {...field} onChange={(value) => onChange(name, Math.round(value))} />
      </div>
    ))}
    {comparison !== undefined && (
      <Button onClick={() => openSideBySideRuns(protocol, comparison.contrast)}>
        {comparison.label}
      </Button>
    )}
  </div>
);
