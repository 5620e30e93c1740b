import type { ScriptEntry } from '../../sim/scenario/intervention.ts';

/** Whether a script entry belongs to the setup: a clock error at time 0. */
export const isSetupScriptEntry = ({ atMicros, intervention: { kind } }: ScriptEntry): boolean =>
  atMicros === 0 && (kind === 'setClock' || kind === 'jumpClock');
