import { Fragment, type ReactNode, useMemo, useRef } from 'react';
import {
  describeNodeStep,
  type StepTextPart,
} from '../../../../session/inspector/describe-step.ts';
import { stepPseudocodeOf } from '../../../../session/inspector/step-code.ts';
import { explainIdleStep } from '../../../../session/inspector/step-matters.ts';
import { unsentEffectsOf } from '../../../../session/inspector/unsent-messages.ts';
import { useSession } from '../../../../session/store.ts';
import { formatTime } from '../../../../session/text/format.ts';
import type { EventRecord } from '../../../../sim/run/record.ts';
import { SentenceWithValues } from '../../../common/SentenceWithValues.tsx';
import type { InspectorPanelProps } from '../panel-props.ts';
import { ExecutedPseudocodeLines } from './ExecutedPseudocodeLines.tsx';
import styles from './NodeStepView.module.css';
import {
  BARE_STEP_FIT_PRIORITY,
  SENTENCE_FIT_PRIORITY,
  useFitStepToSpace,
} from './use-fit-step-to-space.ts';

interface NodeStepViewProps extends InspectorPanelProps {
  readonly title: string;
  readonly record: EventRecord | null;
  /**
   * True if the pseudocode expands into the space that the rest of the panel leaves. Otherwise only its first lines are
   * shown.
   */
  readonly isFitted?: boolean;
  /**
   * The buttons that go to the previous and next steps. If they are given, the header shows the step's input instead of
   * `title`.
   */
  readonly children?: ReactNode;
}

const Part = ({ name, rest }: StepTextPart) => (
  <>
    <b translate="no">{name}</b> {rest}
  </>
);

const Outputs = ({
  parts,
  verb,
}: {
  readonly parts: readonly StepTextPart[];
  readonly verb: string;
}) =>
  parts.map((part, index) => (
    <Fragment key={part.name}>
      {index > 0 ? '; ' : <span className={styles['quiet']}>{verb} </span>}
      <Part {...part} />
    </Fragment>
  ));

/**
 * A card for one step of a node: its input, the pseudocode that ran with its values, the protocol's explanation, and
 * the messages sent.
 */
export const NodeStepView = ({
  run,
  reader,
  listing,
  hasSideView,
  title,
  record,
  isFitted = false,
  children,
}: NodeStepViewProps) => {
  const card = useRef<HTMLElement>(null);
  const isPaused = useSession(({ mode }) => mode === 'paused');
  const { changes, rulesOff, rulesOffFromMicros = 0 } = run.scenario;
  const step = record && describeNodeStep(reader, record, unsentEffectsOf(run, record));
  const code = useMemo(
    () =>
      record &&
      stepPseudocodeOf(listing, record, {
        rulesOff: record.atMicros < rulesOffFromMicros ? [] : rulesOff,
        times: reader.times,
      }),
    [listing, reader, record, rulesOff, rulesOffFromMicros],
  );
  useFitStepToSpace(card, isFitted, code, record, isPaused);
  const idleness = useMemo(
    () => record && code && explainIdleStep(run, reader, record),
    [code, reader, record, run],
  );
  const sentence = code ? step?.reason || idleness : step?.result;
  const noOutput = code?.localMessage ? `Sent ${code.localMessage} only to itself` : 'Sent nothing';
  const input = step && (
    <p>
      <span className={styles['quiet']}>{step.input.heading}</span> <Part {...step.input} />
    </p>
  );
  return (
    <section
      ref={card}
      className={styles['step']}
      aria-label={title}
      data-clamped={!isPaused}
      data-fitted={isFitted}
    >
      <header>
        {(children && input) || <h3>{title}</h3>}
        {record && <span className={styles['time']}>{formatTime(record.atMicros)}</span>}
        {children}
      </header>
      {!children && input}
      {code && (
        <ExecutedPseudocodeLines
          code={code}
          changes={changes}
          lastRank={isFitted ? code.reasonRank : 0}
          opensAlgorithm={hasSideView}
        />
      )}
      {sentence && (
        <p data-result data-rank={SENTENCE_FIT_PRIORITY}>
          <SentenceWithValues text={sentence} />
        </p>
      )}
      {step && step.outputs.length + step.unsent.length > 0 ? (
        <p data-rank={BARE_STEP_FIT_PRIORITY}>
          <Outputs verb="Sent" parts={step.outputs} />
          <Outputs
            verb={step.outputs.length > 0 ? '. Will send' : 'Will send'}
            parts={step.unsent}
          />
        </p>
      ) : (
        <p className={styles['quiet']} data-rank={BARE_STEP_FIT_PRIORITY}>
          {step ? noOutput : 'Nothing notable has happened here lately.'}
        </p>
      )}
    </section>
  );
};
