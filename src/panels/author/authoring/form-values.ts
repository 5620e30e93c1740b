import type { FormValues } from '../../../session/storage/drafts.ts';
import type { Micros } from '../../../sim/data/time.ts';
import { MAX_RUN_MICROS } from '../../../sim/scenario/scenario.ts';
import { parseTime } from '../../run/interventions/intervention-form.ts';

/** An invalid value in the named control. */
export class FieldError extends Error {
  override readonly name = 'FieldError';
  readonly field: string;

  constructor(field: string, message: string) {
    super(message);
    this.field = field;
  }
}

/** Reads trimmed text. If `whenEmpty` is given, empty text is an error with that message. */
export const readTextField = (values: FormValues, field: string, whenEmpty?: string): string => {
  const text = values[field]?.trim() ?? '';
  if (text === '' && whenEmpty !== undefined) throw new FieldError(field, whenEmpty);
  return text;
};

/** Reads a time in seconds. */
export const readSecondsField = (
  values: FormValues,
  field: string,
  maxMicros: Micros = MAX_RUN_MICROS,
): Micros => {
  const micros = parseTime(readTextField(values, field), maxMicros);
  if (typeof micros !== 'number') throw new FieldError(field, micros.wrong);
  return micros;
};

/** Returns the indices of the rows of a repeated control: `option0`, `option1` and so on. */
export const repeatedFieldIndicesOf = (values: FormValues, prefix: string): readonly number[] =>
  Object.keys(values)
    .filter((name) => name.replace(/\d+$/, '') === prefix)
    .map((_, index) => index);
