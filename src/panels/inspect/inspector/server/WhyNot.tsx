import { useEffect, useRef } from 'react';
import { explainUncommitted, waitsOf } from '../../../../narration/text.ts';
import { useSession } from '../../../../session/store.ts';
import type { NodeId } from '../../../../sim/data/identifiers.ts';
import type { Run } from '../../../../sim/run/run.ts';
import { Prose } from '../../../common/Prose.tsx';
import styles from './WhyNot.module.css';

/** Later explanations usually follow from the first ones. */
const MAX_EXPLANATIONS = 2;

interface WhyNotProps {
  readonly run: Run;
  readonly id: NodeId;
  /** Limits the explanation to the log entry with this index. */
  readonly entry?: number | null;
}

/** Explains why a node or log entry is not making progress. */
export const WhyNot = ({ run, id, entry = null }: WhyNotProps) => {
  const asked = entry === null ? null : explainUncommitted(run, id, entry);
  const waits = asked === null ? waitsOf(run, id).slice(0, MAX_EXPLANATIONS) : [asked];
  const selection = useSession((state) => state.selection);
  const told = useRef<HTMLDivElement>(null);
  // The log can be taller than the panel, so the answer may be off screen.
  // biome-ignore lint/correctness/useExhaustiveDependencies: runs on every request.
  useEffect(() => {
    if (entry !== null) told.current?.scrollIntoView({ block: 'nearest' });
  }, [selection]);
  return waits.map(({ question, answer }, place) => (
    <div
      key={question}
      ref={place === 0 ? told : null}
      className={styles['wait']}
      role="note"
      aria-label={question}
    >
      <h3 className={styles['question']}>{question}</h3>
      <p className={styles['answer']}>
        <Prose text={answer} />
      </p>
    </div>
  ));
};
