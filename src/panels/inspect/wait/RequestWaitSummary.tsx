import { Fragment } from 'react';
import {
  describeClientWait,
  describeWaitBreakdown,
  type RequestWaitBreakdown,
} from '../../../narration/waits.ts';
import { cssColour } from '../../../ui/epoch.ts';
import { SentenceWithValues } from '../../common/SentenceWithValues.tsx';
import styles from './Wait.module.css';
import { waitPartFill } from './wait-bar.ts';

interface RequestWaitSummaryProps {
  readonly wait: RequestWaitBreakdown;
  /** The CSS colour of the critical path. */
  readonly colour?: string;
  readonly isSpoken?: boolean;
}

/** The sentence that divides a wait, with each time in the colour of its part of the bar, and what the reply followed. */
export const RequestWaitSummary = ({
  colour = cssColour('accent'),
  isSpoken,
  wait,
}: RequestWaitSummaryProps) => (
  <p className={styles['summary']} data-spoken={isSpoken || undefined}>
    {describeWaitBreakdown(wait).map(({ kind, time, words }, index, { length }) => {
      const fill = waitPartFill(kind, colour);
      return (
        <Fragment key={kind}>
          {index === 0 && 'That is '}
          <b
            style={{
              background: `color-mix(in srgb, ${fill.colour} ${100 * fill.opacity}%, transparent)`,
            }}
          >
            {time}
          </b>
          {` ${words}${['. ', ' and '][length - 1 - index] ?? ', '}`}
        </Fragment>
      );
    })}
    <span>
      <SentenceWithValues text={describeClientWait(wait).remarks.join(' ')} />
    </span>
  </p>
);
