import { runningTimerWarnings } from '../../../../kit/steps/timer-units.ts';
import type { NodeView } from '../../../../sim/protocol/world-view.ts';
import type { Run } from '../../../../sim/run/run.ts';
import styles from './TimerWarnings.module.css';

interface TimerWarningsProps {
  readonly run: Run;
  readonly nodes: readonly NodeView[];
}

/** Warns the author of a protocol about timers that seem to be set in milliseconds. */
export const TimerWarnings = ({ run, nodes }: TimerWarningsProps) =>
  run.protocol.listsVariables &&
  runningTimerWarnings(nodes).map((warning) => (
    <p key={warning} className={styles['warning']}>
      {warning}
    </p>
  ));
