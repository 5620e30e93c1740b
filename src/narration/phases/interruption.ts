import { formatServers } from '../../kit/presentation/words.ts';
import type { NodeId } from '../../sim/data/identifiers.ts';
import type { WorldView } from '../../sim/protocol/world-view.ts';
import type { Run } from '../../sim/run/run.ts';
import { latestMessageName, outgoingMessages, receiversOf } from '../cluster/broadcast.ts';

/**
 * Describes an interrupted broadcast, by saying which servers it still reaches. This applies if the actions from
 * `firstEvent` on drop or deliver copies of one broadcast, and perhaps then crash or isolate its sender. Returns null
 * for any other actions. `world` must be just after the actions.
 */
export const describeInterruptedBroadcast = (
  run: Run,
  firstEvent: number,
  world: WorldView,
): { readonly sender: NodeId; readonly hasFault: boolean; readonly text: string } | null => {
  const all = run.interventions.filter(
    ({ index }) => index >= firstEvent && index < world.eventCount,
  );
  const last = all.at(-1)?.entry.intervention;
  const faulty =
    last?.kind === 'partition' ? last.groups.join() : last?.kind === 'kill' && last.node;
  const actions = faulty ? all.slice(0, -1) : all;
  const delivered = actions.flatMap(({ touched }) => touched ?? []);
  const sender = faulty || delivered[0]?.from;
  const isBroadcast = actions.every(
    ({ entry: { intervention: each }, skipped }) =>
      !skipped &&
      (each.kind === 'drop' || each.kind === 'deliverNow') &&
      each.message.startsWith(`${sender}>n`),
  );
  if (sender === undefined || all.length < 2 || !isBroadcast) return null;
  const lost = all.flatMap(({ destroyed }) => destroyed).filter(({ from }) => from === sender);
  const outgoing = outgoingMessages(world, sender);
  const kept = faulty ? [...delivered, ...outgoing] : delivered;
  const name = latestMessageName(run.protocol, faulty && lost.length > 0 ? lost : kept);
  if (name === '') return null;
  const [missed = [], reached = []] = [lost, kept].map((messages) =>
    receiversOf(messages.filter((each) => latestMessageName(run.protocol, [each]) === name)),
  );
  const subject = faulty ? `Its ${name} still` : `${sender}’s ${name}`;
  const text =
    reached.length === 0
      ? `Its ${name} never reaches ${formatServers(missed)}.`
      : `${subject} reaches ${formatServers(reached)}${missed.length > 0 ? `, but not ${formatServers(missed)}` : ''}.`;
  return { sender, text, hasFault: faulty !== false };
};
