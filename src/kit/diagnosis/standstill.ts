import type { NodeId } from '../../sim/data/identifiers.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import type { EventRecord } from '../../sim/run/record.ts';
import { formatAlternatives, formatServers } from '../presentation/words.ts';
import { acceptedEventsOf } from '../statechart/input-events.ts';

/** An event that the user can send to a server. */
export interface Input {
  readonly node: NodeId;
  readonly event: string;
}

/** Whether a step does more than start a server that then waits. */
const isActivity = ({ effects, kind }: EventRecord): boolean =>
  kind !== 'intervention' &&
  (kind !== 'start' || effects.some((each) => each.kind === 'send' || each.kind === 'setTimer'));

/**
 * Says which events the servers wait for, if nothing at all happens in their steps.
 * @param advise returns the sentence that tells the user how to send an event
 */
export const standstillWarnings = (
  steps: readonly EventRecord[],
  { inputEvents = [], machine }: Protocol,
  advise: (input: Input) => string,
): readonly string[] => {
  if (steps.some(isActivity)) return [];
  const waiting = new Map<string, Set<NodeId>>();
  const inputs: Input[] = [];
  for (const { after, kind, node } of steps) {
    const events = kind === 'start' && after ? acceptedEventsOf(machine, after) : [];
    if (node === null || events.length === 0) continue;
    const names = formatAlternatives(events.map((event) => `“${event}”`));
    waiting.set(names, (waiting.get(names) ?? new Set<NodeId>()).add(node));
    inputs.push(
      ...events.filter((event) => inputEvents.includes(event)).map((event) => ({ node, event })),
    );
  }
  if (waiting.size === 0) return [];
  const waits = [...waiting].map(
    ([names, nodes]) => `${formatServers([...nodes], 'waits', 'wait')} for ${names}`,
  );
  const advice = inputs[0] ? ` ${advise(inputs[0])}` : '';
  return [`Nothing happens: ${waits.join('; ')}, which no server sends.${advice}`];
};
