import { type ComponentProps, useId } from 'react';
import { Slider } from '../../../ui/Slider.tsx';
import styles from './Controls.module.css';

interface RadioButtonGroupProps<Option> {
  readonly legend: string;
  readonly options: readonly Option[];
  readonly value: Option | undefined;
  readonly format: (option: Option) => string;
  readonly onChange: (option: Option) => void;
}

/** A group of radio buttons. */
export const RadioButtonGroup = <Option,>({
  legend,
  options,
  value,
  format,
  onChange,
}: RadioButtonGroupProps<Option>) => {
  const group = useId();
  return (
    <fieldset className={styles['choices']}>
      <legend>{legend}</legend>
      {options.map((option) => (
        <label key={format(option)}>
          <input
            type="radio"
            name={group}
            checked={option === value}
            onChange={() => onChange(option)}
          />
          {format(option)}
        </label>
      ))}
    </fieldset>
  );
};

/** A slider that shows its label and value. */
export const LabelledSlider = (slider: ComponentProps<typeof Slider>) => (
  <div className={styles['slider']}>
    <span>
      {slider.label}: <b>{slider.valueText ?? slider.value}</b>
    </span>
    <Slider {...slider} />
  </div>
);
