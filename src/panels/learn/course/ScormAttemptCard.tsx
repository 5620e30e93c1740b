import { useState } from 'react';
import { quoted } from '../../../scenario/wording.ts';
import { type ScormAttempt, useScormAttempt } from '../../../session/course/scorm-attempt.ts';
import { Button } from '../../../ui/Button.tsx';
import { Dialog } from '../../../ui/Dialog.tsx';
import { Status } from '../../../ui/Status.tsx';
import { useAsyncAction } from '../../common/use-async.ts';
import { Card } from './CoursePageFrame.tsx';
import frame from './Frame.module.css';

interface FinishProps {
  readonly finishing: NonNullable<ScormAttempt['finishing']>;
}

const FinishButton = ({ finishing: { confirm, explain } }: FinishProps) => {
  const [paragraphs, setParagraphs] = useState<readonly string[] | null>(null);
  const { run, error } = useAsyncAction();
  const close = (): void => setParagraphs(null);
  return (
    <>
      <Button large onClick={() => run(explain, setParagraphs)}>
        Finish attempt…
      </Button>
      {error !== undefined && <span role="alert">{error}</span>}
      {paragraphs !== null && (
        <Dialog
          title="Finish this attempt?"
          narrow
          onClose={close}
          foot={
            <>
              <Button onClick={close}>Keep working</Button>
              <Button variant="accent" onClick={() => confirm().catch(reportError)}>
                Finish attempt
              </Button>
            </>
          }
        >
          <div className={frame['stack']}>
            {paragraphs.map((text) => (
              <p key={text}>{text}</p>
            ))}
          </div>
        </Dialog>
      )}
    </>
  );
};

/** Shows the status of the student's attempt on a learning platform, with a button to finish it. */
export const ScormAttemptCard = () => {
  const attempt = useScormAttempt((state) => state.attempt);
  const omitted = attempt?.omittedTitles ?? [];
  return (
    attempt && (
      <Card title="Your attempt">
        <Status>{attempt.summary}</Status>
        {omitted.length > 0 && (
          <p>
            The platform is out of room, so your work on {omitted.map(quoted).join(', ')} stays in
            this browser. Another device shows only the score. To keep a copy, press Export.
          </p>
        )}
        {attempt.finishing && <FinishButton finishing={attempt.finishing} />}
      </Card>
    )
  );
};
