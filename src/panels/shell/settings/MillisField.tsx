import type { Micros } from '../../../sim/data/time.ts';
import { isManualValue } from '../../../sim/scenario/manual-timeouts.ts';
import { Field } from '../../../ui/Field.tsx';
import { NumberField } from '../../../ui/NumberField.tsx';

const LONGEST_LATENCY_MILLIS = 10_000;

interface MillisFieldProps {
  readonly label: string;
  readonly explanation?: string;
  readonly maximum?: number;
  readonly step?: number;
  readonly micros: Micros;
  readonly onChange: (micros: Micros) => void;
}

/** A row of Setup for a duration. */
export const MillisField = ({
  label,
  explanation,
  maximum = LONGEST_LATENCY_MILLIS,
  step = 1,
  micros,
  onChange,
}: MillisFieldProps) => (
  <Field label={label} {...(explanation === undefined ? {} : { explanation })}>
    {isManualValue(micros) ? (
      <span>manual</span>
    ) : (
      <NumberField
        label={label}
        unit="ms"
        minimum={0}
        maximum={maximum}
        step={step}
        value={micros / 1_000}
        onChange={(millis) => onChange(Math.round(millis * 1_000))}
      />
    )}
  </Field>
);
