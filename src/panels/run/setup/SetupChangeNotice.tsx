import { useMemo } from 'react';
import { describeSetupChange } from '../../../session/setup/describe-change.ts';
import { useContextSession, useSession } from '../../../session/store.ts';
import { comparisonEndMicros } from '../../analyse/comparison/compare-rule.ts';
import { SentenceWithValues } from '../../common/SentenceWithValues.tsx';
import styles from './SetupChangeNotice.module.css';

/**
 * The line below the caption that says what a change of setup did, and how the run ended before the change. With
 * `isCaption`, it is shown instead of the caption.
 */
export const SetupChangeNotice = ({ isCaption = false }: { readonly isCaption?: boolean }) => {
  const session = useContextSession();
  const protocol = useSession(({ run }) => run?.protocol);
  const change = useSession((state) => state.setupChange);
  const isAtEnding = useSession(
    ({ run, setupChange }) => (run?.nowMicros ?? 0) >= (setupChange?.endings?.[1].atMicros ?? 0),
  );
  const text = useMemo(
    () => protocol && change && describeSetupChange(protocol, change),
    [protocol, change],
  );
  if (!protocol || !change || !text) return null;
  const { after, atMicros, before, endings } = change;
  const playBoth = (): void =>
    session.compare({
      protocol,
      title: `${protocol.title} with ${text.after}`,
      about: change.gaps.join(' ') || 'The same actions are taken in both setups.',
      sides: [
        { label: `With ${text.before}`, scenario: before },
        { label: `With ${text.after}`, scenario: after },
      ],
      untilMicros: endings
        ? Math.max(...endings.map((each) => each.atMicros))
        : comparisonEndMicros(after, atMicros),
    });
  return (
    <p className={styles['line']} data-caption={isCaption}>
      <SentenceWithValues text={isAtEnding ? text.atEnding : text.meanwhile} />{' '}
      <span className={styles['actions']} data-unspoken>
        {text.isComparable && (
          <button type="button" onClick={playBoth}>
            Play both
          </button>
        )}
      </span>
    </p>
  );
};
