import { useEffect, useRef } from 'react';
import type { ConsequenceChainEvent } from '../../../hunt/role-play/key-events.ts';
import { useSession } from '../../../session/store.ts';
import type { Decision } from '../../../sim/protocol/role-play.ts';
import { SentenceWithValues } from '../../common/SentenceWithValues.tsx';
import styles from './RolePlay.module.css';

/** What the server has seen before its decision, and what the cluster must achieve. */
export const RolePlayRecap = ({ decision }: { readonly decision: Decision }) => (
  <p className={styles['recap']} data-spoken>
    <b>So far:</b> <SentenceWithValues text={decision.recap} />{' '}
    <span>
      <b>Goal:</b> <SentenceWithValues text={decision.goal} />
    </span>
  </p>
);

interface ChoiceConsequenceEventsProps {
  readonly events: readonly ConsequenceChainEvent[];
  readonly isMoving: boolean;
  /** Whether the events form one paragraph, without their times. */
  readonly isRunOn: boolean;
}

/**
 * Lists the events that lead from the user's choice to its result. Each line's space is reserved from the start, and
 * the line appears when the run reaches its event.
 */
export const ChoiceConsequenceEvents = ({
  events,
  isMoving,
  isRunOn,
}: ChoiceConsequenceEventsProps) => {
  const list = useRef<HTMLOListElement>(null);
  const dueCount = useSession(
    ({ run }) => events.filter(({ index }) => !isMoving || index < (run?.eventCount ?? 0)).length,
  );
  useEffect(() => {
    // Sets `scrollTop` by hand, because `scrollIntoView` would also scroll the page that embeds this one.
    const line = list.current?.children[dueCount - 1];
    if (list.current && line instanceof HTMLElement)
      list.current.scrollTop = isMoving
        ? line.offsetTop + line.offsetHeight - list.current.clientHeight
        : 0;
  }, [dueCount, isMoving]);
  return (
    <ol
      ref={list}
      className={styles['events']}
      aria-label="What follows"
      // biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll it
      tabIndex={0}
      data-run-on={isRunOn}
      data-spoken={!isMoving || undefined}
    >
      {events.map(({ heading, index, kind, text }, position) => (
        <li key={`${index} ${text}`} data-kind={kind} data-due={position < dueCount}>
          {(!isRunOn || kind === 'unseen' || kind === 'step') && <b>{heading}:</b>}{' '}
          <span>
            <SentenceWithValues text={text} />
          </span>{' '}
        </li>
      ))}
    </ol>
  );
};
