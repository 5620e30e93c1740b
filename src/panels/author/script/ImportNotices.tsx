import { pageSession, useSession } from '../../../session/store.ts';
import { useIsNearQuestion } from '../../../session/story/use-is-near-question.ts';
import { Button } from '../../../ui/Button.tsx';
import { lazyComponent } from '../../../ui/lazy-component.tsx';
import { Status } from '../../../ui/Status.tsx';
import { useIsCodeInView } from '../../common/use-code.ts';
import styles from './ImportNotices.module.css';

const ScaleTimeouts = lazyComponent(
  async () => (await import('../../run/setup/ScaleTimeoutsButton.tsx')).ScaleTimeoutsButton,
);

/** Shows the notices about the link or file that was just opened, until they are dismissed. */
export const ImportNotices = () => {
  const mistakes = useSession(({ run }) => run?.protocol.mistakes);
  const isCodeInView = useIsCodeInView();
  // Notices about mistakes in the user's code are left out while the Code pane is visible, because it shows them at
  // their lines.
  const inPane = (isCodeInView && mistakes) || [];
  const notices = useSession((state) => state.notices).filter(
    (notice) => !inPane.some(({ message }) => notice.endsWith(message)),
  );
  const isSeeking = useSession(
    (state) => state.pendingSeek?.kind === 'towards' || state.stoppedSeek !== null,
  );
  const isNearQuestion = useIsNearQuestion();
  if (notices.length === 0) return null;
  return (
    <aside
      className={styles['notices']}
      data-seeking={isSeeking}
      data-asking={isNearQuestion}
      data-code={isCodeInView}
      aria-label="About this link or file"
    >
      <Status>{notices.join(' ')}</Status>
      <ScaleTimeouts />
      <Button onClick={() => pageSession.store.setState({ notices: [] })}>Dismiss</Button>
    </aside>
  );
};
