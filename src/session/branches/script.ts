import { shortInterventionText } from '../../narration/text.ts';
import type { Micros } from '../../sim/data/time.ts';
import type { ScriptEntry } from '../../sim/scenario/intervention.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';

/** A scenario and its disabled script entries. */
export interface EditableScript {
  readonly scenario: Scenario;
  readonly off: readonly ScriptEntry[];
}

/** A script after an edit. */
export interface ScriptEdit extends EditableScript {
  /** The edited entry; null for a new one. */
  readonly entry: ScriptEntry | null;
  /** The entry after the edit; null if it was deleted. */
  readonly becomes: ScriptEntry | null;
  /** The earliest time at which the run may differ. */
  readonly forkMicros: Micros;
  /** Describes the edit as a branch name: `without kill n1`. */
  readonly name: string;
}

/** Returns a copy of a scenario with another script. */
export const withScript = (scenario: Scenario, script: readonly ScriptEntry[]): Scenario => ({
  ...scenario,
  script,
});

/** Returns the entries with one of them removed. */
export const withoutScriptEntry = (
  entries: readonly ScriptEntry[],
  entry: ScriptEntry,
): readonly ScriptEntry[] => entries.filter((each) => each !== entry);

/** Inserts an entry after all entries due at or before its time. */
export const withScriptEntryInserted = (
  entries: readonly ScriptEntry[],
  entry: ScriptEntry,
): readonly ScriptEntry[] => {
  const later = entries.findIndex((each) => each.atMicros > entry.atMicros);
  return later < 0 ? [...entries, entry] : entries.toSpliced(later, 0, entry);
};

/** Enables or disables an entry. */
export const setEntryEnabled = (
  script: EditableScript,
  entry: ScriptEntry,
  on: boolean,
): ScriptEdit => ({
  scenario: withScript(
    script.scenario,
    on
      ? withScriptEntryInserted(script.scenario.script, entry)
      : withoutScriptEntry(script.scenario.script, entry),
  ),
  off: on ? withoutScriptEntry(script.off, entry) : [...script.off, entry],
  entry,
  becomes: entry,
  forkMicros: entry.atMicros,
  name: `${on ? 'with' : 'without'} ${shortInterventionText(entry.intervention)}`,
});
