import {
  type ClusterView,
  type Conclusion,
  type Condition,
  commandText,
  type Fate,
  isRead,
  type NodeId,
  type OperationRecord,
  type Sentence,
  say,
  withVerb,
} from '../../../kit/internal.ts';
import { nameWrite } from '../stores/fates.ts';
import { serversWhere } from '../stores/reach.ts';

/** How to find one request in a server's log. */
interface Copies<Server> {
  /** The paper's word: `Committed`, `Chosen`. */
  readonly label: string;
  /** Replaces the label within a sentence. */
  readonly word?: string;
  /** The notes at which a server first stores or executes it, which a crash does not erase. */
  readonly notes: readonly string[];
  readonly holds: (server: Server) => boolean;
  readonly hasExecuted: (server: Server) => boolean;
}

const someHave = (nodes: readonly NodeId[], { world }: Pick<ClusterView, 'world'>): Sentence =>
  nodes.length > 2 &&
  world.nodeIds.every((id) => nodes.includes(id) || world.node(id).kind === 'client')
    ? say`all ${{ count: nodes.length }} servers have`
    : withVerb({ nodes }, 'has', 'have');

/** Names servers, or counts them if they are the whole cluster. */
export const formatSome = (nodes: readonly NodeId[], cluster: Pick<ClusterView, 'world'>): string =>
  someHave(nodes, cluster).text;

/** Says whether a write to a replicated log is committed, merely stored, or gone. */
export const describeWrite = <Server>(
  { id: value, operation, outcome }: OperationRecord,
  cluster: ClusterView<Server>,
  { hasExecuted, holds, label, notes, word = label.toLowerCase() }: Copies<Server>,
): Fate | null => {
  if (isRead(operation.kind) || ['administer', 'cas', 'propose'].includes(operation.kind))
    return null;
  const subject = say`Your ${nameWrite(operation)}`;
  const ever = (test: (server: Server) => boolean): boolean =>
    cluster.servers.some(({ state }) => test(state)) ||
    cluster.notes(...notes).some(({ server }) => test(server));
  const holders = serversWhere(cluster, (server) => holds(server) || hasExecuted(server));
  if (ever(hasExecuted)) {
    if (holders.length === 0)
      return {
        kind: 'lost',
        effect: 'lost',
        label: 'Lost',
        holders,
        value,
        ...say`${subject} was ${word}, but is now in no log: it is lost.`,
      };
    const nodes = cluster.where(hasExecuted);
    return {
      kind: 'committed',
      effect: 'done',
      label,
      holders,
      nodes,
      value,
      ...say`${subject} is ${word}${nodes.length > 0 ? say`, and ${someHave(nodes, cluster)} executed it` : ''}.`,
    };
  }
  if (holders.length > 0)
    return {
      kind: 'uncommitted',
      effect: 'pending',
      label: `Not ${label.toLowerCase()}`,
      holders,
      nodes: holders,
      value,
      ...say`${subject} is stored on ${{ nodes: holders }}, but not executed.`,
    };
  return ever(holds)
    ? {
        kind: 'discarded',
        effect: 'discarded',
        label: 'Discarded',
        holders,
        value,
        ...say`${subject} was discarded, and never ${word}${outcome === 'ok' ? ', although it was' : ' or'} acknowledged.`,
      }
    : null;
};

interface Leadership<Server> {
  /** The paper's words: `primary` and `view`. */
  readonly title: string;
  readonly epochName: string;
  /** Returns the epoch that a server leads, or null. */
  readonly leads: (server: Server) => number | null;
  readonly hasQuorum: (server: Server, reachable: readonly NodeId[]) => boolean;
  /** The sentences for a phase `elected` that keeps recurring, and for a cluster without a leader. */
  readonly unstable: string;
  readonly leaderless: string;
}

/** Says who leads and can commit, or why no server does. */
export const describeLeadership = <Server>(
  cluster: ClusterView<Server>,
  { epochName, hasQuorum, leaderless, leads, title, unstable }: Leadership<Server>,
): Condition | null => {
  if (cluster.running.length === 0) return null;
  // Timeouts that back off can outgrow a lossy or slow network, so these changes need not last.
  if (cluster.recurring.includes('elected') && cluster.world.badNetwork)
    return {
      kind: 'disrupted',
      label: 'Unstable',
      harm: 'blocked',
      text: `No ${title} lasts: it is replaced whenever lost or late messages make it look crashed.`,
    };
  if (cluster.recurring.includes('elected'))
    return { kind: 'unstable', label: 'Unstable', harm: 'blocked', text: unstable };
  const leaders = cluster.running
    .filter(({ state }) => leads(state) !== null)
    .sort((a, b) => Number(leads(b.state)) - Number(leads(a.state)));
  const able = leaders.filter(({ id, state }) => hasQuorum(state, cluster.reachableFrom(id)));
  const stale = leaders.filter((each) => !able.includes(each)).map(({ id }) => id);
  const cutOff = say`${withVerb({ stale }, 'still acts', 'still act')} as ${title}, but ${stale.length > 1 ? 'have' : 'has'} lost the quorum that a commit needs.`;
  const [leader, rival] = able;
  if (leader === undefined)
    return stale.length > 0
      ? { kind: 'no-quorum', label: 'No quorum', harm: 'blocked', nodes: stale, ...cutOff }
      : { kind: 'no-leader', label: 'No leader', harm: 'blocked', text: leaderless };
  if (rival !== undefined)
    return {
      kind: 'split-brain',
      label: 'Split brain',
      harm: 'damage',
      nodes: [leader.id, rival.id],
      ...say`${{ leaders: [leader.id, rival.id] }} both act as ${title}: a split brain.`,
    };
  const value = leads(leader.state);
  return {
    kind: 'leader',
    label: 'One leader',
    harm: null,
    nodes: [leader.id, ...stale],
    value,
    isImplied: true,
    ...say`${{ leader: leader.id }} is the ${title} of ${epochName} ${{ epoch: Number(value) }} and has a quorum, so writes can commit.${stale.length > 0 ? say` ${cutOff}` : ''}`,
  };
};

/** Answers which of two writes survived, provided that the other's fate is of the kind `loss`. */
export const describeSurvivor = <Server>(
  cluster: ClusterView<Server>,
  fateOf: (request: OperationRecord, cluster: ClusterView<Server>) => Conclusion | null,
  reason: string,
  loss = 'discarded',
): Conclusion | null => {
  const [kept, dropped] = ['committed', loss].map((kind) =>
    cluster.requests.find((each) => fateOf(each, cluster)?.kind === kind),
  );
  if (!kept || !dropped || cluster.requests.length !== 2) return null;
  return {
    kind: 'committed',
    value: kept.id,
    ...say`${{ kept: commandText(kept.operation) }} survives, because its leader reached a quorum and committed it. ${{ dropped: commandText(dropped.operation) }} ${reason}.`,
  };
};

/** Names the servers with unfinished work that reach too few others, or returns null if there are none. */
export const describeShortage = <Server>(
  cluster: ClusterView<Server>,
  isWaiting: (server: Server) => boolean,
  quorum: number,
  consequence: string,
): Condition | null => {
  const nodes = cluster.where(isWaiting).filter((id) => cluster.reachableFrom(id).length < quorum);
  return nodes.length === 0
    ? null
    : {
        kind: 'too-few',
        label: 'No quorum',
        harm: 'blocked',
        nodes,
        value: quorum,
        ...say`${{ nodes }} cannot reach a quorum of ${{ quorum }}${consequence}.`,
      };
};
