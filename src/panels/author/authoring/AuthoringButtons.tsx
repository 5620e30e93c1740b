import { isSteppedByPhase } from '../../../narration/index.ts';
import { useSession } from '../../../session/store.ts';
import { Button } from '../../../ui/Button.tsx';
import { addStop, editCaptions } from './edit-captions.ts';
import { openAuthoringForm } from './open-form.ts';

/** The buttons that open the authoring forms for the current moment. */
export const AuthoringButtons = () => {
  const scenario = useSession(({ run }) => run?.scenario);
  const hasPhases = useSession(({ run }) => run !== null && isSteppedByPhase(run));
  return (
    <>
      {hasPhases && <Button onClick={editCaptions}>Edit captions</Button>}
      <Button onClick={() => addStop('caption')}>Add caption</Button>
      <Button onClick={() => addStop('question')}>Add question</Button>
      <Button onClick={() => openAuthoringForm({ kind: 'goal' })}>
        {scenario?.challenge ? 'Edit goal' : 'Set goal'}
      </Button>
      <Button onClick={() => openAuthoringForm({ kind: 'text' })}>Edit as text</Button>
    </>
  );
};
