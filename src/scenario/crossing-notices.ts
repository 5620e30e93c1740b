import { isServerId, type NodeId } from '../sim/data/identifiers.ts';
import type { Protocol } from '../sim/protocol/protocol.ts';
import { crossesCut, type EventRecord } from '../sim/run/record.ts';
import type { Scenario } from '../sim/scenario/scenario.ts';
import { World } from '../sim/world/world.ts';

/** A longer replay would delay opening the run. */
const MAX_EVENTS = 50_000;

/** Whether a server has all its links while some links between other servers are cut. */
const bridges = (world: World, id: NodeId): boolean => {
  const cuts = world.cutLinks().filter(({ from, to }) => isServerId(from) && isServerId(to));
  return cuts.length > 0 && cuts.every(({ from, to }) => from !== id && to !== id);
};

/**
 * Warns of a script that gets past a cut by a duplicate, a forced delivery or an added server. The page prevents
 * all three, but the engine allows them, because stored runs rely on that.
 */
export const crossingNotices = (protocol: Protocol, scenario: Scenario): readonly string[] => {
  const count = (...kinds: readonly string[]): number =>
    scenario.script.filter(({ intervention }) => kinds.includes(intervention.kind)).length;
  let pending = count('duplicate', 'deliverNow', 'addNode');
  if (pending === 0 || count('cut', 'partition') === 0) return [];
  const notices = new Set<string>();
  const added: NodeId[] = [];
  const observe = (world: World, record: EventRecord): void => {
    if (record.kind !== 'intervention') return;
    const { intervention } = record.entry;
    const { touched } = record;
    if (intervention.kind === 'addNode') added.push(intervention.node);
    if (!touched || intervention.kind === 'delay') return;
    pending -= 1;
    if (crossesCut(world, intervention, touched))
      notices.add(
        `The script ${intervention.kind === 'duplicate' ? 'duplicates' : 'delivers'} a message from ${touched.from} to ${touched.to} on a cut link. It crosses the cut, which a real partition would prevent. Remove that step, or heal the link before the message is sent.`,
      );
  };
  try {
    const world = new World(protocol, scenario);
    world.recordTo((record) => observe(world, record));
    while (pending > 0 && world.eventCount < MAX_EVENTS && world.step(scenario.untilMicros)) {
      // The script may put the server on a side at the same instant.
      if (added.length > 0) world.advanceTo(world.nowMicros);
      for (const id of added.splice(0)) {
        pending -= 1;
        if (bridges(world, id))
          notices.add(
            `The script adds ${id} while links are cut, and ${id} reaches every server. To put it on one side, repeat the partition with ${id} at the same time.`,
          );
      }
    }
  } catch {
    // The run itself reports the error when it gets there.
  }
  return [...notices];
};
