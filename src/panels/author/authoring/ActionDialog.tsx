import { useState } from 'react';
import { withoutScriptEntry, withScript } from '../../../session/branches/script.ts';
import { setAuthoring } from '../../../session/story/authoring.ts';
import type { Run } from '../../../sim/run/run.ts';
import type { ScriptEntry } from '../../../sim/scenario/intervention.ts';
import { Dialog } from '../../../ui/Dialog.tsx';
import styles from './Authoring.module.css';
import { actionFormContextOf, ScriptEntryForm } from './ScriptEntryForm.tsx';
import { goToStep, replaceStorySteps } from './step-actions.ts';
import { insertStep } from './story-steps.ts';

const close = (): void => setAuthoring(true);

/** Edits the script entry at an index. */
export const ActionDialog = ({ run, index }: { readonly run: Run; readonly index: number }) => {
  const [error, setError] = useState('');
  const { scenario } = run;
  const entry = scenario.script[index];
  if (entry === undefined) return null;
  const save = (edited: ScriptEntry): void => {
    const { atMicros } = edited;
    const others = withScript(scenario, withoutScriptEntry(scenario.script, entry));
    const refusal = replaceStorySteps(
      atMicros === entry.atMicros
        ? withScript(scenario, scenario.script.with(index, edited))
        : insertStep(others, { kind: 'action', atMicros, entry: edited }),
    );
    if (refusal !== '') {
      setError(refusal);
      return;
    }
    close();
    if (atMicros !== entry.atMicros) goToStep(atMicros);
  };
  return (
    <Dialog narrow title="Edit action" onClose={close}>
      <ScriptEntryForm
        entry={entry}
        around={actionFormContextOf(run)}
        untilMicros={scenario.untilMicros}
        submit="Save"
        onSubmit={save}
        onCancel={close}
      />
      <p role="alert" className={styles['error']}>
        {error}
      </p>
    </Dialog>
  );
};
