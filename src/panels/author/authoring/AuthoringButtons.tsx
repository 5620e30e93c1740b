import { followsPhases } from '../../../narration/index.ts';
import { useSession } from '../../../session/store.ts';
import { Button } from '../../../ui/Button.tsx';
import { openForm } from './open-form.ts';
import { keepCaptions } from './step-actions.ts';

/** The buttons that open the authoring forms for the current moment. */
export const AuthoringButtons = () => {
  const scenario = useSession(({ run }) => run?.scenario);
  const hasPhases = useSession(({ run }) => run !== null && followsPhases(run));
  return (
    <>
      <Button onClick={() => openForm({ kind: 'caption' })}>Add caption</Button>
      <Button onClick={() => openForm({ kind: 'question' })}>Add question</Button>
      <Button onClick={() => openForm({ kind: 'goal' })}>
        {scenario?.challenge ? 'Edit goal' : 'Set goal'}
      </Button>
      <Button onClick={() => openForm({ kind: 'text' })}>Edit as text</Button>
      {hasPhases && <Button onClick={keepCaptions}>Keep captions as stops</Button>}
    </>
  );
};
