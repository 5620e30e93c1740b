import type { Protocol } from '../sim/protocol/protocol.ts';
import { ScenarioError } from '../sim/scenario/errors.ts';
import { isPlaced } from '../sim/scenario/regions.ts';
import type { Scenario } from '../sim/scenario/scenario.ts';
import { World } from '../sim/world/world.ts';
import { ENGINE_REVISION, withCurrentEngine } from './engine-revision.ts';
import { withAwaitedActionsUntil } from './stories/pending-stops.ts';

/** These keep an hour of heartbeats or of random workload from delaying the opening. */
const EVENTS_AFTER_SCRIPT = 4_000;
const MAX_COMPARED_EVENTS = 50_000;

const fingerprintOf = (protocol: Protocol, given: Scenario): string | null => {
  try {
    const scenario = withAwaitedActionsUntil(protocol, given, given.untilMicros);
    const world = new World(protocol, scenario);
    const lastMicros = Math.max(0, ...scenario.script.map(({ atMicros }) => atMicros));
    while (world.eventCount < MAX_COMPARED_EVENTS && world.step(lastMicros));
    for (let count = 0; count < EVENTS_AFTER_SCRIPT && world.step(scenario.untilMicros); count++);
    return world.fingerprint();
  } catch (error) {
    if (error instanceof ScenarioError) return null;
    throw error;
  }
};

/** Whether a scenario's own revision of the engine gives another run than the current one. */
export const differsByEngine = (protocol: Protocol, scenario: Scenario): boolean =>
  fingerprintOf(protocol, scenario) !== fingerprintOf(protocol, withCurrentEngine(scenario));

/** Says what revision 1 of the engine may do differently in a scenario. */
export const describeFormerEngine = (scenario: Scenario): string => {
  if (isPlaced(scenario))
    return 'a client waits for a failed server to which it is redirected, and a paused server is skipped or receives messages early';
  return JSON.stringify([scenario.script, scenario.captions]).includes('"pause')
    ? 'a message can reach a paused server early'
    : 'a message can wait behind one that was destroyed';
};

/** Warns that a link or file needs a later revision of the engine. */
export const newerEngineNotice = (source: 'link' | 'file', recorded: number): string =>
  `This ${source} was made with a newer revision of the engine (${recorded}; this is ${ENGINE_REVISION}), so the run may differ. Update Quorate.`;

/** Says that a link runs under revision 1 of the engine. */
export const formerEngineNotice = (scenario: Scenario): string =>
  `This link keeps its run from revision 1 of the engine (now ${ENGINE_REVISION}), in which ${describeFormerEngine(scenario)}.`;

/** Returns a notice if a link's run is not the one that the current engine would give. */
export const engineNotices = (protocol: Protocol, scenario: Scenario): readonly string[] => {
  const { engineRevision = ENGINE_REVISION } = scenario;
  if (engineRevision > ENGINE_REVISION) return [newerEngineNotice('link', engineRevision)];
  return engineRevision < ENGINE_REVISION && differsByEngine(protocol, scenario)
    ? [formerEngineNotice(scenario)]
    : [];
};
