import { describeObstacles, explainWait } from '../../kit/presentation/why-not.ts';
import { formatList } from '../../kit/presentation/words.ts';
import { isChanged } from '../../sim/changes/changes.ts';
import type { NodeId } from '../../sim/data/identifiers.ts';
import type { LogCell, Wait } from '../../sim/protocol/descriptions.ts';
import { withoutSlowWrites } from '../../sim/protocol/slow-disks.ts';
import type { NodeView } from '../../sim/protocol/world-view.ts';
import type { Run } from '../../sim/run/run.ts';
import { currentLeader } from '../cluster/leader.ts';
import { explainNodeWaits, peerReachabilityOf, toWaitPhrase } from './why-not.ts';

/**
 * Returns the reasons why a server has not committed an index. It uses the server's wait for that entry or an earlier
 * one, or else its first wait. `held` is a sentence that says which servers have the entry.
 */
const commitReasons = (waits: readonly Wait[], index: number, held: string): readonly string[] => {
  const first = waits.find((each) => each.index !== undefined && each.index <= index) ?? waits[0];
  if (first === undefined) return [held, 'no server has confirmed a quorum yet'];
  const isEarlier = first.index !== undefined && first.index < index;
  return [
    first.listsHolders ? '' : held,
    isEarlier ? `index ${first.index} comes first` : '',
    toWaitPhrase(first),
  ];
};

/** Explains why a log entry is not committed at a server. Null if it is committed or missing. */
export const explainUncommittedEntry = (
  run: Pick<Run, 'world' | 'protocol' | 'scenario'>,
  id: NodeId,
  index: number,
): Wait | null => {
  const { protocol, world } = run;
  const entryIn = ({ state }: NodeView): LogCell | undefined =>
    protocol.describeNode(state).log.find((each) => each.index === index);
  const entryOf = (server: NodeId): LogCell | undefined => entryIn(world.node(server));
  const entry = entryOf(id);
  if (protocol.logs === 'own' || entry === undefined || entry.committed) return null;
  const isSame = (other: LogCell | undefined): boolean =>
    other?.epoch === entry.epoch && other.label === entry.label;
  const inMemory = world.nodeIds.filter((server) => {
    const { kind, status } = world.node(server);
    return kind === 'server' && (status === 'up' || status === 'paused') && isSame(entryOf(server));
  });
  const holders = inMemory.filter((each) => isSame(entryIn(withoutSlowWrites(world.node(each)))));
  const waits = explainNodeWaits(run, id);
  const own = waits.find((each) => each.index === index);
  const question = own?.question ?? `Why is ${entry.label} not committed at ${id}?`;
  const nowhere =
    inMemory.length > 0 ? 'the entry is still being written' : 'no running server holds the entry';
  const held = holders.length === 0 ? nowhere : `the entry is on ${formatList(holders)}`;
  const explain = (...reasons: readonly string[]): Wait => explainWait(question, held, ...reasons);
  const { status } = world.node(id);
  if (status !== 'up') return explain(`${id} is ${status}`);
  if (isChanged(run.scenario)) return explain(`${id} has not marked it as committed`);
  const leader = currentLeader(run)?.id ?? id;
  if (leader === id) return explainWait(question, ...commitReasons(waits, index, held));
  const theirs = entryOf(leader);
  const around = peerReachabilityOf(run, id);
  const way = around.reach(leader) === 'open' ? '' : describeObstacles([leader], around);
  if (!isSame(theirs)) {
    return explain(
      `${leader} is the leader and has ${theirs?.label ?? 'nothing'} at index ${index}`,
      way,
    );
  }
  if (theirs?.committed !== true)
    return explainWait(question, ...commitReasons(explainNodeWaits(run, leader), index, held));
  return explain(`${leader} has committed it, and ${way || `${id} has not learned that yet`}`);
};
