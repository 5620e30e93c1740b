import { formatSeconds } from '../../../scenario/links/seconds.ts';
import { renameStory } from '../../../scenario/stories/story-titles.ts';
import { useSession } from '../../../session/store.ts';
import type { AuthoringForm } from '../../../session/story/authoring.ts';
import type { Run } from '../../../sim/run/run.ts';
import { lazyComponent } from '../../../ui/lazy-component.tsx';
import { ActionDialog } from './ActionDialog.tsx';
import { CaptionDialog } from './CaptionDialog.tsx';
import { ChallengeGoalDialog } from './ChallengeGoalDialog.tsx';
import { FormDialog, TextField, useForm } from './Form.tsx';
import { readSecondsField, readTextField } from './form-values.ts';

const EditorDialog = lazyComponent(async () => (await import('./EditorDialog.tsx')).EditorDialog);

const TitleDialog = ({ run }: { readonly run: Run }) => {
  const { scenario } = run;
  const form = useForm(`title.${scenario.title}`, {
    title: scenario.title ?? '',
    end: formatSeconds(scenario.untilMicros),
  });
  return (
    <FormDialog
      title="Title and length"
      run={run}
      form={form}
      save={() => ({
        ...renameStory(
          run.protocol.scenarios,
          scenario,
          readTextField(form.values, 'title', 'Enter a title.'),
        ),
        untilMicros: readSecondsField(form.values, 'end'),
      })}
    >
      <TextField label="Title" {...form.bind('title')} />
      <TextField label="Run ends at (seconds)" inputMode="decimal" {...form.bind('end')} />
    </FormDialog>
  );
};

/** The open authoring form or editor. */
export const AuthoringDialog = (form: AuthoringForm) => {
  const run = useSession((state) => state.run);
  if (run === null) return null;
  if (form.kind === 'text') return <EditorDialog run={run} />;
  if (form.kind === 'action') return <ActionDialog run={run} index={form.index ?? -1} />;
  if (form.kind === 'title') return <TitleDialog run={run} />;
  return form.kind === 'goal' ? (
    <ChallengeGoalDialog run={run} />
  ) : (
    <CaptionDialog run={run} {...form} />
  );
};
