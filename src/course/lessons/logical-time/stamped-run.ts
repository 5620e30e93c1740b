import { LogicalClocks, type StampedEvent } from '../../../check/run/logical-clocks.ts';
import type { NodeId } from '../../../sim/data/identifiers.ts';
import type { EventRecord } from '../../../sim/run/record.ts';
import { runStory } from '../compile-story.ts';

/** The lifelines from left to right, which is also the order of a vector's entries. */
export const LIFELINES: readonly NodeId[] = ['c1', 'n1', 'n2', 'c2'];

/** An event of the lesson's diagram. */
export interface DiagramEvent extends StampedEvent {
  readonly action: string;
  /** Identifies the event even if the run's timing changes: `n1 executes x=1`. */
  readonly name: string;
  /** The index of the event that sent the message received here. */
  readonly sendIndex: number | null;
}

const describeStep = (record: EventRecord): string => {
  const write = (record.operation ?? record.node)?.startsWith('c1') ? 'x=1' : 'x=2';
  if (record.kind === 'diskDone') return `relays ${write}`;
  if (record.kind !== 'deliver') return `sends ${write}`;
  return record.node?.startsWith('n') ? `executes ${write}` : 'gets a reply';
};

/** Runs two writes on two replicas and timestamps every event. The story opens the diagram with the given clock. */
export const runTwoWrites = async (
  secondWriteMillis: number,
  clock: 'lamport' | 'vector',
): Promise<{ readonly story: string; readonly events: readonly DiagramEvent[] }> => {
  const story = `# Two writes in logical time (ends 500 ms)
on send-to-all
with nodes 2, clients 2, latency 40 ms, disks 25 ms
0 ms distance n1 to n2 100 ms, c1 put x=1 to n1
${secondWriteMillis} ms c2 put x=2 to n2
450 ms "Both replicas have executed both writes. Pick two events on the diagram to compare their timestamps."
highlight panel ${clock}-timestamps`;
  const { records } = await runStory(story);
  const clocks = new LogicalClocks();
  for (const record of records) clocks.observe(record);
  const events = clocks.events.flatMap((event) => {
    const record = records.at(event.index);
    if (record === undefined) return [];
    const action = describeStep(record);
    return {
      ...event,
      action,
      name: `${event.node} ${action}`,
      sendIndex: record.kind === 'deliver' ? record.message.cause : null,
    };
  });
  return { story, events };
};
