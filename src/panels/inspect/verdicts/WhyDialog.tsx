import { Fragment, useState } from 'react';
import { type Explanation, WHY_BUDGET } from '../../../hunt/why/explanation.ts';
import {
  closingSentences,
  comparisonOf,
  comparisonOfSetups,
  describeAlternative,
  describeCause,
  describeEnding,
  describeSet,
  shownCauses,
  shownSets,
} from '../../../hunt/why/sentences.ts';
import { comparisonLink } from '../../../scenario/links/comparison-link.ts';
import { capitalised } from '../../../scenario/wording.ts';
import { useIsPresentedOrEmbedded } from '../../../session/page/layout.ts';
import type { RunComparison } from '../../../session/state.ts';
import { pageSession, useSession } from '../../../session/store.ts';
import { useVerdicts } from '../../../session/verdicts/verdict-store.ts';
import type { Protocol } from '../../../sim/protocol/protocol.ts';
import type { Run } from '../../../sim/run/run.ts';
import { Button } from '../../../ui/Button.tsx';
import { Dialog } from '../../../ui/Dialog.tsx';
import { Select } from '../../../ui/Select.tsx';
import { Status } from '../../../ui/Status.tsx';
import { SentenceWithValues } from '../../common/SentenceWithValues.tsx';
import { useViewKeys } from '../../common/use-view-keys.ts';
import { badResultsOf } from './results.ts';
import { useWhyExplanation } from './use-why-explanation.ts';
import styles from './WhyDialog.module.css';

const choicesOf = (run: Run) => {
  const { nowMicros, scenario } = run;
  return badResultsOf(run, useVerdicts.getState()).map(({ result, title }) => ({
    value: result.id,
    label: title,
    request: { scenario, result, nowMicros },
  }));
};

interface AnswerProps {
  readonly protocol: Protocol;
  readonly heading: string;
  readonly explanation: Explanation;
}

interface FindingProps {
  readonly label: string;
  readonly sentence: string;
  readonly comparison: RunComparison;
}

const play = (comparison: RunComparison): void => {
  pageSession.compare(comparison);
  // Keep the Why dialog open. It is hidden during the comparison, and reappears when the comparison closes.
  pageSession.openDialog('why');
};

const firstComparisonOf = (
  explanation: Explanation,
): Omit<RunComparison, 'protocol'> | undefined => {
  const [cause] = shownSets(explanation).flatMap((set) => shownCauses(explanation, set));
  const [alternative] = explanation.alternatives;
  return cause ? comparisonOf(explanation, cause) : alternative && comparisonOfSetups(alternative);
};

/** One fault, setting or mode in the explanation, with a button that compares the runs with and without it. */
const Finding = ({ label, comparison, sentence }: FindingProps) => {
  const link = comparisonLink(comparison);
  return (
    <li className={styles['cause']}>
      <p>
        <b>
          <SentenceWithValues text={capitalised(label)} />.
        </b>{' '}
        <SentenceWithValues text={sentence} />
      </p>
      <Button aria-label={`${comparison.title}: ${label}`} onClick={() => play(comparison)}>
        {comparison.title}
      </Button>
      {link.kind === 'link' && (
        <a
          href={link.hash}
          target="_blank"
          rel="noreferrer"
          aria-label={`Open in new tab: ${label}`}
        >
          Open in new tab
        </a>
      )}
    </li>
  );
};

const Answer = ({ explanation, heading, protocol }: AnswerProps) => (
  <>
    {shownSets(explanation).map((set, index) => (
      <Fragment key={set.causes.map(({ label }) => label).join()}>
        <section>
          <p>
            <SentenceWithValues text={describeSet(explanation, set)} />
          </p>
          <ul>
            {shownCauses(explanation, set).map((cause) => (
              <Finding
                key={cause.label}
                label={cause.label}
                sentence={describeCause(cause, set)}
                comparison={{ protocol, ...comparisonOf(explanation, cause) }}
              />
            ))}
          </ul>
        </section>
        {index === 0 &&
          describeEnding(explanation, heading).map((text) => (
            <p key={text}>
              <SentenceWithValues text={text} />
            </p>
          ))}
      </Fragment>
    ))}
    {explanation.alternatives.length > 0 && (
      <ul aria-label="Settings">
        {explanation.alternatives.map((each) => (
          <Finding
            key={each.other}
            {...describeAlternative(each)}
            comparison={{ protocol, ...comparisonOfSetups(each) }}
          />
        ))}
      </ul>
    )}
  </>
);

const Why = ({ run }: { readonly run: Run }) => {
  const [choices] = useState(() => choicesOf(run));
  const target = useSession((state) => state.whyTarget);
  const isComparing = useSession((state) => state.compared !== null);
  const chosen = choices.find(({ value }) => value === target) ?? choices[0];
  const progress = useWhyExplanation(chosen?.request);
  const hasRemote = useIsPresentedOrEmbedded();
  const [hasCompared, setHasCompared] = useState(false);
  if (isComparing && !hasCompared) setHasCompared(true);
  // Handles Next on a presenter's remote control. The first press plays the first comparison, and the next closes the
  // dialog to return to the run.
  const next = (): void => {
    const comparison =
      progress.kind === 'done' && !hasCompared && firstComparisonOf(progress.explanation);
    if (comparison) play({ protocol: run.protocol, ...comparison });
    else if (progress.kind !== 'replaying') pageSession.closeDialog();
  };
  const handlers = { next, back: pageSession.closeDialog };
  useViewKeys(hasRemote && !isComparing ? { handlers, isDialog: true } : null);
  if (isComparing) return null;
  return (
    <Dialog title="Why did this happen?" onClose={pageSession.closeDialog}>
      <div className={styles['why']}>
        {chosen && choices.length > 1 ? (
          <Select
            label="Result to explain"
            choices={choices.map(({ label, value }) => ({
              label: <SentenceWithValues text={label} />,
              value,
            }))}
            value={chosen.value}
            onChange={pageSession.openWhy}
          />
        ) : (
          <b>
            <SentenceWithValues text={chosen?.label ?? ''} />
          </b>
        )}
        {progress.kind === 'done' && (
          <Answer
            heading={chosen?.label ?? ''}
            protocol={run.protocol}
            explanation={progress.explanation}
          />
        )}
        <Status className={styles['note']}>
          {progress.kind === 'replaying' &&
            'Replaying the run with fewer faults and other settings.'}
          {progress.kind === 'failed' && progress.sentence}
          {progress.kind === 'done' && (
            <>
              <span className="unseen">The replays are complete. </span>
              {closingSentences(progress.explanation).join(' ')}
            </>
          )}
        </Status>
        {progress.kind === 'replaying' && (
          <div className={styles['progress']}>
            <progress aria-label="Replays" max={WHY_BUDGET.replays} value={progress.replays} />
            Replay {progress.replays + 1}
            <Button onClick={pageSession.closeDialog}>Cancel</Button>
          </div>
        )}
      </div>
    </Dialog>
  );
};

/**
 * The "Why did this happen?" dialog. It replays the run with variations, and shows the faults, switched-off rules and
 * settings without which the result would not occur.
 */
export const WhyDialog = () => {
  const run = useSession((state) => state.run);
  return run && <Why run={run} />;
};
