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

/**
 * A sentence that breaks a request's wait into parts, with each duration highlighted in the colour of its part of the
 * bar. Remarks on what the reply waited for follow it.
 */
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
