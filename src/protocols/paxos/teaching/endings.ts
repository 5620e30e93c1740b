import {
  type ClusterView,
  type Condition,
  type Fate,
  formatList,
  type NoteReader,
  type OperationRecord,
  readNotes,
  type Sentence,
  say,
  withVerb,
} from '../../../kit/internal.ts';
import { serversWhere } from '../../families/stores/reach.ts';
import type { PaxosNode, Proposal } from '../algorithm/state.ts';
import type { note } from './notes.ts';

/** Returns the recent notes with these IDs. */
export const notesIn: NoteReader<PaxosNode, typeof note> = readNotes;

type Cluster = ClusterView<PaxosNode>;

/** Returns the proposals that a quorum has accepted, one for each value, whether or not any learner knows. */
export const chosenProposals = ({ servers }: Cluster): readonly Proposal[] => {
  const votersFor = (number: number, value: string): number =>
    servers.filter(({ state }) =>
      state.answers.some((each) => each.number === number && each.value === value),
    ).length;
  const chosen = servers.flatMap(({ state: { answers, chosen: learned, quorum } }) => [
    ...answers.flatMap(({ number, value }) =>
      value !== null && votersFor(number, value) >= quorum ? { number, value } : [],
    ),
    ...(learned ? [learned] : []),
  ]);
  return chosen
    .sort((a, b) => a.number - b.number)
    .filter((each) => chosen.find(({ value }) => value === each.value) === each);
};

/** Whether every rule that safety depends on is on. Backing off only helps a ballot to finish. */
export const isSafe = ({ servers }: Cluster): boolean =>
  servers.every(({ state }) =>
    Object.entries(state.self.rules).every(([id, isOn]) => isOn || id === 'paxos/back-off'),
  );

/** Says why a chosen value stays chosen, if it does, and how to watch a proposer adopt it. */
const explainChoice = (cluster: Cluster, value: string): Sentence & Pick<Condition, 'advice'> => {
  const { servers } = cluster;
  if (!isSafe(cluster))
    return say`The value ${{ value }} is chosen, but with a rule off, nothing guarantees that it remains the only one.`;
  const { length } = servers.filter(({ state }) => state.accepted?.value === value);
  if (servers.some(({ state }) => length + state.quorum <= state.acceptors.length))
    return say`The value ${{ value }} is chosen, but so many acceptors have lost it that a later quorum could miss it.`;
  const wouldReachQuorum = ({ acceptors, quorum }: PaxosNode, id: string): boolean =>
    [id, ...cluster.reachableFrom(id)].filter((each) => acceptors.includes(each)).length >= quorum;
  const down = servers.find(
    ({ id, state, status }) =>
      status === 'down' && state.proposers.includes(id) && wouldReachQuorum(state, id),
  )?.id;
  return {
    ...say`The value ${{ value }} stays chosen: any later quorum includes an acceptor that has accepted it.${down ? say` To see it adopted, restart ${{ down }} and propose another value there.` : ''}`,
    advice: down === undefined ? undefined : { kind: 'restart', node: down },
  };
};

/** Says whether a proposal's value is chosen. */
export const fate = ({ operation }: OperationRecord, cluster: Cluster): Fate | null => {
  if (operation.kind !== 'propose') return null;
  const { value } = operation;
  const chosen = chosenProposals(cluster);
  const holders = serversWhere(
    cluster,
    (server) => (server.chosen ?? server.accepted)?.value === value,
  );
  const own = chosen.find((each) => each.value === value);
  if (own !== undefined) {
    return {
      kind: 'chosen',
      effect: 'done',
      label: 'Chosen',
      holders,
      decided: value,
      value,
      ...say`Your value ${{ value }} is chosen: a quorum accepted it in ballot ${{ ballot: own.number }}.`,
    };
  }
  const other = chosen[0]?.value;
  return other === undefined
    ? {
        kind: 'undecided',
        effect: 'pending',
        label: 'Undecided',
        holders,
        ...say`Your value ${{ value }} is not chosen.`,
      }
    : {
        kind: 'lost',
        effect: 'refused',
        label: 'Not chosen',
        holders,
        decided: other,
        value: other,
        ...say`Your value ${{ value }} lost to ${{ other }}, ${isSafe(cluster) ? 'and a chosen value never changes' : 'which is already chosen'}.`,
      };
};

/** Says what is chosen and who knows it, or why a proposer cannot finish. */
export const condition = (cluster: Cluster): Condition => {
  const values = chosenProposals(cluster).map((each) => each.value);
  const [value] = values;
  if (values.length > 1)
    return {
      kind: 'disagreement',
      label: 'Disagreement',
      harm: 'damage',
      ...say`The values ${{ values: formatList(values) }} are ${values.length === 2 ? 'both' : 'all'} chosen, so agreement is lost for good.`,
    };
  const trying = cluster.running.filter(
    ({ state }) => state.role !== 'listening' && state.role !== 'decided',
  );
  // A client that times out makes other servers propose too. The user knows the first best.
  const first = notesIn(cluster, 'start-proposing')[0]?.node;
  trying.sort((a, b) => Number(b.id === first) - Number(a.id === first));
  for (const { id, state } of trying) {
    const { length } = cluster.reachableFrom(id).filter((each) => state.acceptors.includes(each));
    if (length < state.quorum)
      return {
        kind: 'no-quorum',
        label: 'No quorum',
        harm: 'blocked',
        nodes: [id],
        ...say`${{ proposer: id }} reaches only ${{ count: length }} of the ${{ quorum: state.quorum }} acceptors that it needs, so it keeps retrying with higher ballots.`,
      };
  }
  if (trying.length > 0) {
    const nodes = trying.map(({ id }) => id);
    return {
      kind: 'retrying',
      label: 'Retrying',
      harm: 'blocked',
      nodes,
      ...say`${withVerb({ nodes }, 'keeps', 'keep')} starting new ballots without learning a result.`,
    };
  }
  if (value === undefined)
    return {
      kind: 'idle',
      label: 'Idle',
      harm: null,
      text: 'No value is chosen, and no running server is proposing one.',
    };
  const nodes = cluster.where(
    ({ audience, chosen, self }) => chosen === null && audience.includes(self.id),
  );
  const haveForgotten = nodes.every((id) =>
    notesIn(cluster, 'learn', 'learn-indirectly').some(({ node }) => node === id),
  );
  return nodes.length === 0
    ? {
        kind: 'learned',
        label: 'Chosen',
        harm: null,
        decided: value,
        value,
        isImplied: true,
        ...explainChoice(cluster, value),
      }
    : {
        kind: 'unlearned',
        advice: { kind: 'request', node: nodes[0] },
        label: 'Chosen',
        harm: null,
        decided: value,
        nodes,
        value,
        ...say`${withVerb({ nodes }, 'does', 'do')} not know that ${{ value }} is chosen${haveForgotten ? ': a disk keeps promises and votes, but not the result' : ''}. A learner finds out from a new ballot, so propose a value there.`,
      };
};
