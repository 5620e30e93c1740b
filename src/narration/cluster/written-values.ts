import { type Written, writtenBy } from '../../sim/clients/operation.ts';

export { writtenBy };

/** Whether a note's data holds a write at any depth, as in a log entry or a batch. */
export const containsWrite = (data: unknown, write: Written): boolean =>
  typeof data === 'object' &&
  data !== null &&
  (('key' in data && data.key === write.key && 'value' in data && data.value === write.value) ||
    Object.values(data).some((part) => containsWrite(part, write)));
