import { endsOfMessage } from '../sim/data/identifiers.ts';
import type { Protocol } from '../sim/protocol/protocol.ts';
import { messageIdOf } from '../sim/run/record.ts';
import { ProtocolError, ScenarioError } from '../sim/scenario/errors.ts';
import type { Intervention, ScriptEntry } from '../sim/scenario/intervention.ts';
import type { Scenario } from '../sim/scenario/scenario.ts';
import { World } from '../sim/world/world.ts';
import { exceptionHit, type HuntTarget, type TargetHit, watchFor } from './target.ts';

/** The result of replaying a scenario. */
export type ScenarioReplayResult =
  | { readonly kind: 'shown'; readonly sighting: TargetHit; readonly events: number }
  | { readonly kind: 'not shown'; readonly events: number }
  /** The scenario cannot be run as written. */
  | { readonly kind: 'unrunnable'; readonly error: ScenarioError; readonly events: number };

/** Runs a scenario until it reaches the target, a handler throws, or it ends. */
export const replay = (
  protocol: Protocol,
  scenario: Scenario,
  target: HuntTarget,
): ScenarioReplayResult => {
  let world: World | undefined;
  try {
    // Created before the scenario is validated, because the world's constructor emits the first
    // events.
    const watch = watchFor(protocol, scenario, target);
    world = new World(protocol, scenario, { onRecord: watch.observe });
    while (watch.seen() === null && world.step(scenario.untilMicros));
    if (watch.seen() === null) world.moveTo(scenario.untilMicros);
    const events = world.eventCount;
    const sighting = watch.seen() ?? watch.atEnd(world);
    return sighting === null ? { kind: 'not shown', events } : { kind: 'shown', sighting, events };
  } catch (error) {
    if (!(error instanceof ScenarioError)) throw error;
    return error instanceof ProtocolError
      ? { kind: 'shown', sighting: exceptionHit(error), events: world?.eventCount ?? 0 }
      : { kind: 'unrunnable', error, events: 0 };
  }
};

/** Removing an entry renumbers later messages, so a missing one is replaced by the newest on its link. */
const retarget = (world: World, intervention: Intervention): Intervention => {
  if (!('message' in intervention)) return intervention;
  const [from, to] = endsOfMessage(intervention.message) ?? [];
  const ids = world
    .messages()
    .filter((each) => each.from === from && each.to === to)
    .sort((one, other) => other.sequence - one.sequence)
    .map(messageIdOf);
  const [newest] = ids;
  return newest === undefined || ids.includes(intervention.message)
    ? intervention
    : { ...intervention, message: newest };
};

/** A replay's result, with only the script entries that applied. */
export interface LenientReplay {
  readonly sighting: TargetHit | null;
  readonly scenario: Scenario;
  readonly events: number;
}

/**
 * Runs a scenario, skipping script entries that cannot be applied, such as dropping a message that
 * is never sent. Returns null if the scenario cannot be run at all.
 */
export const replayLeniently = (
  protocol: Protocol,
  scenario: Scenario,
  target: HuntTarget,
): LenientReplay | null => {
  const watch = watchFor(protocol, scenario, target);
  const playTo = (world: World, micros: number): boolean => {
    while (watch.seen() === null && world.step(micros));
    world.moveTo(micros);
    return watch.seen() === null;
  };
  // The world forgets an entry that makes a handler throw.
  const applied: ScriptEntry[] = [];
  let world: World | undefined;
  try {
    world = new World(protocol, { ...scenario, script: [] }, { onRecord: watch.observe });
    for (const { atMicros, intervention } of scenario.script) {
      if (!playTo(world, atMicros)) break;
      const entry = world.entryFor(retarget(world, intervention));
      applied.push(entry);
      try {
        world.intervene(entry, []);
      } catch (error) {
        if (!(error instanceof ScenarioError) || error instanceof ProtocolError) throw error;
        applied.pop();
      }
    }
    playTo(world, scenario.untilMicros);
    const sighting = watch.seen() ?? watch.atEnd(world);
    return { sighting, scenario: world.scenario, events: world.eventCount };
  } catch (error) {
    if (!(error instanceof ScenarioError)) throw error;
    if (!(error instanceof ProtocolError)) return null;
    return {
      sighting: watch.seen() ?? exceptionHit(error),
      scenario: { ...scenario, script: applied },
      events: world?.eventCount ?? 0,
    };
  }
};
