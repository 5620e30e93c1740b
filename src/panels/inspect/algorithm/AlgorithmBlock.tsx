import { type ReactNode, useState } from 'react';
import { isSwitchedOff } from '../../../kit/algorithm/format.ts';
import {
  isShown,
  type PseudocodeBlock,
  type PseudocodeLine,
} from '../../../kit/algorithm/listing.ts';
import { formatDecidingStep } from '../../../narration/text.ts';
import {
  hasEditableFormula,
  lineTextWithChangedFormulas,
} from '../../../session/algorithm/changed-listing.ts';
import { type LineExecutionState, lineStatesOf } from '../../../session/algorithm/line-states.ts';
import { isChanged } from '../../../sim/changes/changes.ts';
import type { DecidingStep } from '../../../sim/changes/deciding-step.ts';
import { tipAttributes } from '../../../ui/Button.tsx';
import { Switch } from '../../../ui/Switch.tsx';
import { SentenceWithValues } from '../../common/SentenceWithValues.tsx';
import styles from './AlgorithmView.module.css';
import { EditablePseudocodeLine } from './EditablePseudocodeLine.tsx';
import { indentStyle, PseudocodeComment, PseudocodeLineText } from './PseudocodeLineText.tsx';
import { RuleExplanations } from './RuleExplanations.tsx';
import type { PseudocodeViewContext } from './use-algorithm-view-state.ts';

/**
 * Shows a switch for each protocol rule on a pseudocode line, and a Reason button. The rules' reasons appear when that
 * button is pressed, when the line is chosen, or when one of its rules is off.
 */
const LineRules = ({
  line,
  context,
}: {
  readonly line: PseudocodeLine;
  readonly context: PseudocodeViewContext;
}) => {
  const isNeeded =
    (line === context.chosen && !hasEditableFormula(line, Object.keys(context.changes))) ||
    isSwitchedOff(line, context.rulesOff);
  const [choice, setChoice] = useState({ isNeeded, isOpen: isNeeded });
  const isOpen = choice.isNeeded === isNeeded ? choice.isOpen : isNeeded;
  const rules = context.rules.filter(({ id }) => line.rules.includes(id));
  if (rules.length === 0) return null;
  return (
    <>
      <button
        type="button"
        className={styles['why']}
        aria-label={`Reason: ${rules.map(({ title }) => title).join(', ')}`}
        aria-expanded={isOpen}
        onClick={() => setChoice({ isNeeded, isOpen: !isOpen })}
      >
        Reason
      </button>
      {rules.map(({ id, title }) => (
        <span key={id} className={styles['switch']} {...tipAttributes({ tip: title })}>
          <Switch
            label={title}
            on={!context.rulesOff.includes(id)}
            onChange={(isOn) => context.onSwitch(id, isOn)}
          />
        </span>
      ))}
      {isOpen && <RuleExplanations rules={rules} />}
    </>
  );
};

const decidingStepAt = (
  line: PseudocodeLine,
  { decidingSteps }: PseudocodeViewContext,
): DecidingStep | undefined => decidingSteps.find(({ blank }) => hasEditableFormula(line, [blank]));

/**
 * Shows, beside a line that has just run, the values that decided it, or else the text of the note that it emitted.
 * Notes assume the original algorithm, so with an edited formula this shows only where the result differs from the
 * original.
 */
const Values = ({ context, line }: Pick<LineProps, 'context' | 'line'>) => {
  const { step } = context;
  if (isChanged(context)) {
    const decidingStep = decidingStepAt(line, context);
    return (
      decidingStep && <span className={styles['values']}>{formatDecidingStep(decidingStep)}</span>
    );
  }
  const note = step?.lines.findLast((each) => each.line === line)?.note;
  const text = note?.values || (note?.text && `${step?.record.node} ${note.text}`);
  return text ? (
    <span className={styles['values']}>
      <SentenceWithValues text={text} />
    </span>
  ) : null;
};

interface LineProps {
  readonly line: PseudocodeLine;
  readonly number: number;
  readonly state: LineExecutionState;
  readonly canRun: boolean;
  /**
   * The name of the optional part of the pseudocode, such as retries, that adds this line to its block. Undefined if
   * the line belongs to the block itself.
   */
  readonly part: string | undefined;
  readonly context: PseudocodeViewContext;
}

const AlgorithmLine = ({ canRun, context, line, number, part, state }: LineProps) => {
  const Text = isSwitchedOff(line, context.rulesOff) ? 'del' : 'span';
  const isDeciding = decidingStepAt(line, context) !== undefined;
  // Show a line's comment if the line has just run or is chosen, and always for a declaration, which cannot be chosen.
  // Hide it on an edited line, because it describes the original.
  const hasComment =
    (!canRun || state === 'ran' || line === context.chosen) &&
    !hasEditableFormula(line, Object.keys(context.changes));
  const layOut = (code: ReactNode) => (
    <span style={indentStyle(line.depth - 1)} className={styles['code']}>
      {part !== undefined && <span className={styles['tag']}>{part}</span>}
      <Text>{code}</Text>
      {hasComment && <PseudocodeComment line={line} />}
      <Values line={line} context={context} />
    </span>
  );
  return (
    <li
      className={styles['line']}
      data-line={line.id}
      data-state={state}
      data-chosen={line === context.chosen || undefined}
      data-deciding={isDeciding || undefined}
      aria-current={state === 'ran' || isDeciding ? 'step' : undefined}
    >
      {line.slots && canRun ? (
        <button
          type="button"
          className={styles['number']}
          aria-label={`Go to line ${number}: ${lineTextWithChangedFormulas(line, context.changes)}`}
          onClick={() => context.onChoose(line)}
        >
          {number}
        </button>
      ) : (
        <span className={styles['number']}>{number}</span>
      )}
      {line.slots && (
        <EditablePseudocodeLine line={line} context={context}>
          {layOut}
        </EditablePseudocodeLine>
      )}
      {!line.slots &&
        (canRun ? (
          <button type="button" className={styles['go']} onClick={() => context.onChoose(line)}>
            {layOut(<PseudocodeLineText line={line} />)}
          </button>
        ) : (
          layOut(<PseudocodeLineText line={line} />)
        ))}
      <LineRules line={line} context={context} />
    </li>
  );
};

interface BlockProps {
  readonly block: PseudocodeBlock;
  readonly isOpen: boolean;
  readonly onToggle: () => void;
  readonly context: PseudocodeViewContext;
}

/** One block of pseudocode, which opens to show its lines. */
export const AlgorithmBlock = ({ block, context, isOpen, onToggle }: BlockProps) => {
  const { heading, kind, lines } = block;
  const states = lineStatesOf(block, context.step);
  const Text = isSwitchedOff(heading, context.rulesOff) ? 'del' : 'span';
  return (
    <li
      className={styles['block']}
      data-block
      data-running={context.step?.blocks.includes(block) || undefined}
      data-chosen={heading === context.chosen || undefined}
    >
      <div className={styles['top']} data-line={heading.id} data-folded={!isOpen || undefined}>
        <button
          type="button"
          className={styles['heading']}
          aria-expanded={isOpen}
          onClick={onToggle}
        >
          <span className={styles['code']}>
            <Text>
              <PseudocodeLineText line={heading} />
            </Text>
            {isOpen && <PseudocodeComment line={heading} />}
            <Values line={heading} context={context} />
          </span>
        </button>
        {isOpen && heading.section !== null && (
          <span className={styles['section']}>{heading.section}</span>
        )}
        {isOpen && <LineRules line={heading} context={context} />}
      </div>
      {isOpen && (
        <ol className={styles['lines']}>
          {lines.map(
            (line, index) =>
              isShown(line, context.unfolded) && (
                <AlgorithmLine
                  key={line.id}
                  line={line}
                  number={index + 1}
                  state={states[index] ?? 'plain'}
                  canRun={kind === 'on' || kind === 'procedure'}
                  part={line.parts.slice(heading.parts.length).at(-1)}
                  context={context}
                />
              ),
          )}
        </ol>
      )}
    </li>
  );
};
