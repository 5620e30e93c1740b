import { useMemo, useState } from 'react';
import type { ScenarioChanges } from '../../../narration/setup.ts';
import { applySetup } from '../../../session/setup/apply-setup.ts';
import { withRealSystemSettings } from '../../../session/setup/product-settings.ts';
import { type ShownSetting, shownSetupOf } from '../../../session/setup/shown-setup.ts';
import { scenarioWithPendingSetupOf } from '../../../session/setup/wanted-scenario.ts';
import { useContextSession, useSession } from '../../../session/store.ts';
import { isSameValue } from '../../../sim/data/same-value.ts';
import type { Run } from '../../../sim/run/run.ts';
import { useDeferredSetup } from '../../run/setup/use-deferred-setup.ts';
import {
  type SettingsFormValues,
  settingsFormOf,
  updateForm,
  validateSettings,
  validScenarioChangesOf,
} from './settings-form.ts';

/** The values that Setup shows, and the ways to change them. */
export interface SetupEditor extends Pick<Run, 'protocol' | 'scenario'> {
  /**
   * The settings shown in the setup line, plus the main settings of the real system that the scenario models, if any.
   */
  readonly settings: readonly ShownSetting[];
  readonly form: SettingsFormValues;
  /** Why the last edit has not taken effect. */
  readonly problem: string | null;
  /** Edits the form. Like `onType`, it takes effect after a pause in typing. */
  readonly change: (changes: Partial<SettingsFormValues>) => void;
  readonly onType: (changes: ScenarioChanges) => void;
  /** Applies changes at once, as one edit. */
  readonly onChoose: (...changes: readonly ScenarioChanges[]) => void;
  /** Applies what has been typed. Returns false if it is refused. */
  readonly flush: () => boolean;
}

/** Edits the setup of a run in place. */
export const useSetupEditor = (run: Run): SetupEditor => {
  const { protocol } = run;
  const session = useContextSession();
  const scenario = useSession(scenarioWithPendingSetupOf) ?? run.scenario;
  const settings = useMemo(
    () => withRealSystemSettings(protocol, scenario, shownSetupOf(protocol, scenario).settings),
    [protocol, scenario],
  );
  const applied = settingsFormOf(protocol, scenario);
  const [draft, setDraft] = useState<Readonly<Record<'base' | 'form', SettingsFormValues>> | null>(
    null,
  );
  // Undo can change the setup while this form is open. What was typed for the old setup is then dropped.
  if (draft && !isSameValue(draft.base, applied)) setDraft(null);
  const form = draft?.form ?? applied;
  const refused = useSession(({ actionError }) =>
    actionError?.place === 'settings' ? actionError.text : null,
  );
  const { flush, schedule } = useDeferredSetup();
  return {
    protocol,
    scenario,
    settings,
    form,
    flush,
    problem: validateSettings(protocol, form) ?? refused,
    change(changes) {
      const next = updateForm(protocol, form, changes);
      session.dismissError();
      setDraft({ base: applied, form: next });
      schedule(validScenarioChangesOf(protocol, applied, next));
    },
    onType(changes) {
      session.dismissError();
      schedule(changes);
    },
    onChoose(...changes) {
      flush();
      setDraft(null);
      session.dismissError();
      applySetup(session, ...changes);
    },
  };
};
