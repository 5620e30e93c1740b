import { type ReactNode, useId, useState } from 'react';
import { copyText } from '../../../session/page/copy-text.ts';
import { describeCopiedLink, shareUrl } from '../../../session/routing/public-site.ts';
import { Button } from '../../../ui/Button.tsx';
import { useAsyncAction } from '../../common/use-async.ts';
import { VerdictSlotContext } from './ProblemVerdict.tsx';
import { type ProblemPageName, problemAddress, type UserEnteredProblem } from './problem-link.ts';
import styles from './TypedProblem.module.css';

/** How a text was read and what was ignored, or its first mistake. */
type Reading =
  | { readonly sentences: readonly string[]; readonly ignored: readonly string[] }
  | { readonly sentence: string };

interface ProblemPageFrameProps {
  readonly page: ProblemPageName;
  readonly label: string;
  readonly problem: UserEnteredProblem;
  readonly onChange: (problem: UserEnteredProblem) => void;
  readonly reading: Reading;
  /** The picture and the verdict. */
  readonly children: ReactNode;
}

const LinkButton = ({ hash }: { readonly hash: string | null }) => {
  const { run } = useAsyncAction();
  const [last, setLast] = useState({ hash: '', url: '', isCopied: false });
  const copy = (target: string): void => {
    const url = shareUrl(target);
    run(
      () => copyText(url),
      (isCopied) => setLast({ hash: target, url, isCopied }),
    );
  };
  return (
    <>
      <Button large disabled={hash === null} onClick={() => hash && copy(hash)}>
        Copy link
      </Button>
      <span className={styles['note']} aria-live="polite">
        {last.hash === hash &&
          (last.isCopied ? (
            describeCopiedLink(last.url)
          ) : (
            <a href={last.url}>The clipboard is blocked. Copy this link instead.</a>
          ))}
      </span>
    </>
  );
};

const Account = ({ ignored, sentences }: Extract<Reading, { readonly ignored: unknown }>) => (
  <dl className={styles['account']}>
    <dt>How it was read</dt>
    <dd>{sentences.join(' ')}</dd>
    <dt data-any={ignored.length > 0}>Ignored</dt>
    {(ignored.length === 0 ? ['Nothing.'] : [...new Set(ignored)]).map((each) => (
      <dd key={each}>{each}</dd>
    ))}
  </dl>
);

/**
 * The layout shared by the pages where a user types a problem, such as a history or a diagram. It has the text field,
 * the "Copy link" button, a report of how the text was read and what was ignored, and then the answer.
 */
export const ProblemPageFrame = ({
  page,
  label,
  problem,
  onChange,
  reading,
  children,
}: ProblemPageFrameProps) => {
  const readingId = useId();
  const [place, setPlace] = useState<HTMLElement | null>(null);
  const { hidesAnswer, ...answered } = problem;
  return (
    <>
      <div className={styles['input']}>
        <div>
          <textarea
            aria-label={label}
            aria-invalid={'sentence' in reading}
            aria-describedby={readingId}
            rows={5}
            wrap="off"
            spellCheck={false}
            autoCapitalize="off"
            value={problem.text}
            onChange={({ target }) => onChange({ ...problem, text: target.value })}
          />
          <div className={styles['tools']}>
            <Button
              large
              onClick={() => onChange(hidesAnswer ? answered : { ...problem, hidesAnswer: true })}
            >
              {hidesAnswer ? 'Show the answer' : 'Hide the answer'}
            </Button>
            <LinkButton hash={problemAddress(page, problem)} />
          </div>
        </div>
        <div>
          <div ref={setPlace} className={styles['verdict']} />
          <div id={readingId} aria-live="polite">
            {'sentence' in reading ? (
              <p className={styles['mistake']}>{reading.sentence}</p>
            ) : (
              <Account {...reading} />
            )}
          </div>
        </div>
      </div>
      <VerdictSlotContext value={place}>{children}</VerdictSlotContext>
    </>
  );
};
