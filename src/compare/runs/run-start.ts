import { customProtocolHint } from '../../protocols/registry.ts';
import type { Micros } from '../../sim/data/time.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import { ScenarioError } from '../../sim/scenario/errors.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { parametersOf } from '../../sim/world/nodes.ts';
import { World } from '../../sim/world/world.ts';
import { checkRunCount, checkSimulatedWork } from '../jobs/limits.ts';
import {
  type ComparedProtocol,
  normaliseComparedProtocol,
  type OptionalProtocolLoader,
} from '../table/compared-protocol.ts';
import type { ComparisonSpec, RunReference } from '../table/comparison.ts';
import { titleOf } from '../table/heading.ts';
import { atSaturation, setUpColumn, storyOf } from './setup.ts';

/** A run to open, and the time to open it at. */
export interface RunStart {
  readonly scenario: Scenario;
  readonly atMicros: Micros;
}

/** Rebuilds the run behind a value in the table. */
export const startOf = async (
  order: ComparisonSpec,
  comparedProtocol: ComparedProtocol,
  { atMicros, isSaturated, seed }: RunReference,
  loadProtocol: OptionalProtocolLoader,
): Promise<RunStart & { readonly protocol: Protocol }> => {
  const { protocol, scenario } = await setUpColumn(
    isSaturated ? atSaturation(order) : order,
    comparedProtocol,
    loadProtocol,
  );
  return { protocol, atMicros, scenario: { ...scenario, seed } };
};

/** Returns an error message if a comparison cannot be run or exceeds a limit, else null. */
export const validateComparison = async (
  order: ComparisonSpec,
  loadProtocol: OptionalProtocolLoader,
): Promise<string | null> => {
  const seeds = order.seeds.last - order.seeds.first + 1;
  const titles = new Map<string, string>();
  const scenarios: Scenario[] = [];
  for (const comparedProtocol of order.contenders) {
    const protocol = await loadProtocol(comparedProtocol.protocol);
    if (protocol === null)
      return `There is no protocol ${comparedProtocol.protocol}. ${customProtocolHint(comparedProtocol.protocol)}`;
    if (protocol.operations.length === 0)
      return `${protocol.title} serves no client requests, so there is nothing to compare.`;
    if (storyOf(order) === null) return `There is no story ${order.story}.`;
    const { scenario } = await setUpColumn(order, comparedProtocol, loadProtocol);
    try {
      new World(protocol, scenario);
    } catch (error) {
      if (!(error instanceof ScenarioError)) throw error;
      return `${protocol.title} cannot be run: ${error.message}`;
    }
    // Columns are duplicates only if they also match without the comparison's own parameters: saved links rely on it.
    const parameters = {
      ...protocol.scenarios[0]?.scenario.parameters,
      ...comparedProtocol.parameters,
    };
    const identity = JSON.stringify([
      protocol.id,
      parametersOf(protocol, { parameters }),
      parametersOf(protocol, scenario),
      [...new Set(comparedProtocol.rulesOff)].sort(),
    ]);
    if (titles.has(identity))
      return `${titles.get(identity)} is listed twice. Remove one, or change its settings.`;
    titles.set(identity, titleOf(protocol, comparedProtocol));
    scenarios.push(scenario);
  }
  return checkRunCount(seeds * scenarios.length) ?? checkSimulatedWork(scenarios, seeds);
};

/** Returns a comparison with every parameter spelled as its protocol spells it. */
export const normaliseComparison = async (
  order: ComparisonSpec,
  loadProtocol: OptionalProtocolLoader,
): Promise<ComparisonSpec> => ({
  ...order,
  contenders: await Promise.all(
    order.contenders.map((each) => normaliseComparedProtocol(each, loadProtocol)),
  ),
});
