import { METHOD_NAMES, type Method } from '../../../../protocols/concurrency-control/index.ts';
import {
  ANOMALIES,
  type AnomalyResult,
  type AnomalySchedule,
  judgeAnomaly,
  scheduleOf,
} from '../../../../scenario/schedules/anomalies.ts';
import { playSchedule } from '../../../../scenario/schedules/play-schedule.ts';

/** The concurrency control methods, as choices for a drop-down list. */
export const CONCURRENCY_CONTROL_METHODS = Object.entries(METHOD_NAMES).map(([value, label]) => ({
  value: value as Method,
  label,
})); // the record's keys

/** An anomaly, and what became of its schedule under each method. */
export interface AnomalyRow {
  readonly anomaly: AnomalySchedule;
  readonly cells: readonly { readonly method: Method; readonly result: AnomalyResult }[];
}

/** Runs every anomaly under every method, letting the page respond between rows. */
export const runAnomalies = async (): Promise<readonly AnomalyRow[]> => {
  const rows: AnomalyRow[] = [];
  for (const anomaly of ANOMALIES) {
    await new Promise((resolve) => setTimeout(resolve));
    const cells = CONCURRENCY_CONTROL_METHODS.map(({ value: method }) => ({
      method,
      result: judgeAnomaly(anomaly, playSchedule(scheduleOf(anomaly), method)),
    }));
    rows.push({ anomaly, cells });
  }
  return rows;
};
