import { formatTime } from '../../../session/text/format.ts';
import { Chip, type ChipTone } from '../../../ui/Chip.tsx';
import { violationLine } from './summary.ts';
import {
  isAmberViolation,
  isViolationExpected,
  type ShownVerdict,
  type VerdictStatus,
} from './verdicts.ts';

/** The appearance and label of a status. */
interface StatusStyle {
  readonly tone: ChipTone;
  readonly mark: string;
  readonly words: string;
}

/** The colour, symbol and wording of each status. */
const statusStyles: Readonly<Record<VerdictStatus, StatusStyle>> = {
  holds: { tone: 'good', mark: '✓', words: 'holds' },
  broken: { tone: 'bad', mark: '✗', words: 'is violated' },
  undecided: { tone: 'caution', mark: '?', words: 'is undecided' },
  doesNotApply: { tone: 'plain', mark: '–', words: 'does not apply' },
  judging: { tone: 'plain', mark: '…', words: 'is being checked' },
  seen: { tone: 'good', mark: '✓', words: 'was seen' },
  unseen: { tone: 'plain', mark: '○', words: 'has not been seen yet' },
};

/**
 * Returns a verdict's style. For an allowed or expected violation, the words end in "which is allowed" or "as
 * expected".
 */
export const verdictStyleOf = (verdict: ShownVerdict): StatusStyle =>
  isViolationExpected(verdict)
    ? {
        ...(isAmberViolation(verdict) ? { tone: 'caution', mark: '!' } : statusStyles.broken),
        words: `is violated, ${verdict.cause === 'allows' ? 'which is allowed' : 'as expected'}`,
      }
    : statusStyles[verdict.status];

interface PropertyVerdictChipProps {
  readonly verdict: ShownVerdict;
  /** Seeks to the step that violated the property. */
  readonly onGo: (verdict: ShownVerdict) => void;
}

/**
 * A chip that shows one property's status. If the property is violated, the chip is a button that seeks to the
 * violation.
 */
export const PropertyVerdictChip = ({ verdict, onGo }: PropertyVerdictChipProps) => {
  const { title, claim, status, sentence, at } = verdict;
  const { tone, mark, words } = verdictStyleOf(verdict);
  if (status !== 'broken' || at === null)
    return (
      <Chip tone={tone} mark={mark} label={`${title} ${words}`} tip={sentence ?? claim}>
        {title}
      </Chip>
    );
  const { headline, subject = title } = violationLine(verdict);
  return (
    <Chip
      tone={tone}
      mark={mark}
      label={`${title} ${words}. ${sentence ?? ''} Go to the violation`}
      tip={`${formatTime(at.micros)}: ${sentence ?? claim}`}
      onClick={() => onGo(verdict)}
    >
      <strong>{headline}:</strong> {subject}
    </Chip>
  );
};
