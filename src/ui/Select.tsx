import { Select as Base } from '@base-ui/react/select';
import type { ReactNode } from 'react';
import styles from './Field.module.css';
import { ChevronIcon } from './icons.tsx';

interface SelectProps<Value extends string> {
  readonly label: string;
  readonly choices: readonly { readonly value: Value; readonly label: ReactNode }[];
  readonly value: Value;
  readonly onChange: (value: Value) => void;
}

/** A drop-down list. */
export const Select = <Value extends string>({
  label,
  choices,
  value,
  onChange,
}: SelectProps<Value>) => (
  <Base.Root
    items={choices}
    value={value}
    onValueChange={(chosen) => chosen !== null && onChange(chosen)}
  >
    <Base.Trigger className={styles['select']} aria-label={label}>
      <Base.Value />
      <Base.Icon>
        <ChevronIcon />
      </Base.Icon>
    </Base.Trigger>
    <Base.Portal>
      <Base.Positioner className={styles['positioner']} positionMethod="fixed" sideOffset={4}>
        <Base.Popup className={styles['popup']}>
          <Base.List>
            {choices.map((choice) => (
              <Base.Item key={choice.value} value={choice.value} className={styles['option']}>
                <Base.ItemText>{choice.label}</Base.ItemText>
              </Base.Item>
            ))}
          </Base.List>
        </Base.Popup>
      </Base.Positioner>
    </Base.Portal>
  </Base.Root>
);
