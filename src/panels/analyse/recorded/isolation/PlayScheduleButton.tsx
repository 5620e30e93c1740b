import type { Schedule } from '../../../../check/schedules/schedule.ts';
import type { Method } from '../../../../protocols/concurrency-control/index.ts';
import { createGlobalStore } from '../../../../runtime/stores.ts';
import {
  clientNumbers,
  isPlayable,
  PLAYABLE,
  usesAges,
} from '../../../../scenario/schedules/schedule-scenario.ts';
import { Button } from '../../../../ui/Button.tsx';
import { Select } from '../../../../ui/Select.tsx';
import { useRecordedHistory } from '../recorded-store.ts';
import { CONCURRENCY_CONTROL_METHODS } from './anomaly-table.ts';
import styles from './Isolation.module.css';
import { openSchedule } from './open-schedule.ts';

const AGES = [
  { value: 'number', label: 'TS(Ti) = i' },
  { value: 'arrival', label: 'TS by first step' },
] as const;

/**
 * The chosen concurrency control method. It is stored outside the component, so that it survives playing the schedule
 * in the simulator.
 */
const useMethod = createGlobalStore<{
  readonly method: Method;
  readonly ages?: 'number' | 'arrival';
}>(() => ({
  method: 'none',
}));

/** Plays a schedule on the stage under a chosen method. */
export const PlayScheduleButton = ({ schedule }: { readonly schedule: Schedule }) => {
  const statesBegins = schedule.some(({ kind }) => kind === 'begin');
  const { method, ages = statesBegins ? 'arrival' : 'number' } = useMethod();
  if (!isPlayable(schedule))
    return (
      <p className={styles['note']}>
        The stage plays schedules of up to {PLAYABLE.transactions} transactions and {PLAYABLE.steps}{' '}
        steps.
      </p>
    );
  const renamed = [...clientNumbers(schedule)].filter(([own, shown]) => own !== shown);
  const play = (): void => {
    useRecordedHistory.setState({ opened: null });
    openSchedule(schedule, method, {
      hasTimestampsByNumber: usesAges(method) && ages === 'number',
    });
  };
  return (
    <div className={styles['play']}>
      <Select
        label="Method"
        choices={CONCURRENCY_CONTROL_METHODS}
        value={method}
        onChange={(chosen) => useMethod.setState({ method: chosen })}
      />
      {usesAges(method) && (
        <Select
          label="Timestamps"
          choices={AGES}
          value={ages}
          onChange={(chosen) => useMethod.setState({ ages: chosen })}
        />
      )}
      <Button onClick={play}>Play on the stage</Button>
      {renamed.length > 0 && (
        <span className={styles['note']}>
          On the stage, {renamed.map(([own, shown]) => `T${own} is called T${shown}`).join(', ')}.
        </span>
      )}
    </div>
  );
};
