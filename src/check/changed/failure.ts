import type { Micros } from '../../sim/data/time.ts';
import type { Run } from '../../sim/run/run.ts';
import { judgeRun } from '../run/judge-run.ts';
import { isViolated, type PropertyVerdict } from '../run/property-verdict.ts';
import { requirementTitle } from './requirements.ts';
import { findStall, STALL } from './stall.ts';

/** How a run breaks a changed algorithm. */
export interface ChangedAlgorithmFailure {
  readonly kind: 'unsafe' | 'stalled';
  /** The violated requirement, or `Stops answering`. */
  readonly title: string;
  readonly sentence: string;
  readonly atMicros: Micros;
}

/** Returns the verdict that a changed algorithm has stopped answering by the run's present moment, or null. */
export const judgeStall = ({ nowMicros, protocol, scenario }: Run): PropertyVerdict | null => {
  const script = scenario.script.filter(({ atMicros }) => atMicros <= nowMicros);
  const stall = findStall(protocol, { ...scenario, script });
  if (stall === null || stall.atMicros > nowMicros) return null;
  return {
    id: STALL,
    title: 'Stops answering',
    kind: 'always',
    status: 'violated',
    holds: false,
    promised: false,
    assumption: null,
    sentence: stall.sentence,
    evidence: null,
    atMicros: stall.atMicros,
    atEvent: null,
  };
};

/** Returns the first requirement that a changed run has violated so far, or else its stall, or null. */
export const findFailure = (run: Run): ChangedAlgorithmFailure | null => {
  const { nowMicros, protocol } = run;
  const properties = [...protocol.monitors.map(({ id }) => id), 'linearizable', 'no-lost-writes'];
  const [violated] = judgeRun(run, { properties })
    .filter(isViolated)
    .sort((one, other) => (one.atMicros ?? nowMicros) - (other.atMicros ?? nowMicros));
  const verdict = violated ?? judgeStall(run);
  if (verdict === null) return null;
  return {
    kind: violated ? 'unsafe' : 'stalled',
    title: violated ? requirementTitle(protocol, verdict.id) : verdict.title,
    sentence: verdict.sentence ?? '',
    atMicros: verdict.atMicros ?? nowMicros,
  };
};
