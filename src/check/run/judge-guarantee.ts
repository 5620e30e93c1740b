import { isChanged } from '../../sim/changes/changes.ts';
import { choiceOf } from '../../sim/changes/choice.ts';
import type { Micros } from '../../sim/data/time.ts';
import { brokenAssumption, joinAssumptions } from '../../sim/protocol/assumptions.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import { unreachableReason } from '../../sim/protocol/unreachable.ts';
import type { Run } from '../../sim/run/run.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { parametersOf } from '../../sim/world/nodes.ts';
import { guarantorOf } from './guarantees.ts';

/** The parts of a run that decide what its protocol guarantees. */
export interface GuaranteedRun extends Pick<Run, 'eventCount' | 'nowMicros' | 'interventions'> {
  readonly protocol: Pick<
    Protocol,
    | 'tolerates'
    | 'byzantineExcess'
    | 'checkTimeouts'
    | 'guarantees'
    | 'monitors'
    | 'parameters'
    | 'title'
    | 'readDisk'
    | 'findUnreachable'
  >;
  readonly scenario: Pick<
    Scenario,
    'changes' | 'disks' | 'diskSettings' | 'network' | 'nodes' | 'parameters' | 'rulesOff'
  >;
}

/** The time of a violation, and any broken assumption that its check has found. */
interface Outcome {
  readonly atMicros: Micros | null;
  readonly assumption?: string | undefined;
}

/** Returns a function that says whether a property was guaranteed in a run, and which assumptions were broken. */
export const createGuaranteeJudge = (run: GuaranteedRun) => {
  const { eventCount, nowMicros, protocol, scenario } = run;
  const parameters = parametersOf(protocol, scenario);
  const unreachable = unreachableReason(protocol, scenario);
  const isModified =
    (scenario.rulesOff ?? []).length > 0 || isChanged(scenario) || choiceOf(scenario) !== undefined;
  const script = run.interventions
    .filter(({ index, skipped }) => index < eventCount && skipped === undefined)
    .map(({ entry }) => entry);
  return (id: string, outcome: Outcome) => {
    const guarantor = guarantorOf(protocol, id, parameters);
    const assumption =
      guarantor === null
        ? null
        : joinAssumptions([
            outcome.assumption,
            brokenAssumption(
              protocol,
              { script, parameters, scenario, unreachable },
              guarantor,
              outcome.atMicros ?? nowMicros,
            ),
          ]);
    return {
      assumption,
      guarantor,
      promised: guarantor !== null && assumption === null && !isModified,
    };
  };
};
