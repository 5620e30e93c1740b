import {
  type ClusterView,
  type Conclusion,
  type Condition,
  formatServers,
  type NodeId,
  type PhaseStep,
} from '../../../kit/internal.ts';

interface WithRules {
  readonly self: { readonly rules: Readonly<Record<string, boolean | undefined>> };
}

/** Returns whether a server runs the protocol as published, with no rule switched off. */
export const keepsRules = ({ self }: WithRules): boolean =>
  !Object.values(self.rules).includes(false);

/** Returns a sentence to append, unless a rule is off and its argument may fail. */
export const ifSound = (server: WithRules, sentence: string): string =>
  keepsRules(server) ? ` ${sentence}` : '';

/** Withholds an experiment's answer while any rule is off. */
export const unlessRuleOff =
  <Server extends WithRules>(answer: (cluster: ClusterView<Server>) => Conclusion | null) =>
  (cluster: ClusterView<Server>): Conclusion | null =>
    cluster.servers.every(({ state }) => keepsRules(state)) ? answer(cluster) : null;

/** Returns the cluster without its Byzantine servers. */
export const correctPart = <Server>(cluster: ClusterView<Server>): ClusterView<Server> => {
  const servers = cluster.servers.filter(({ behaviour }) => behaviour === null);
  const isCorrect = (node: NodeId): boolean => servers.some(({ id }) => id === node);
  return {
    ...cluster,
    servers,
    running: cluster.running.filter(({ id }) => isCorrect(id)),
    where: (test) => cluster.where(test).filter(isCorrect),
    reachableFrom: (id) => cluster.reachableFrom(id).filter(isCorrect),
    notes: <Data>(...ids: readonly string[]) =>
      cluster.notes<Data>(...ids).filter(({ node }) => isCorrect(node)),
  };
};

/** Describes a step of the correct servers only, because a Byzantine server's notes need not match its messages. */
export const ofCorrect =
  <Step extends PhaseStep<unknown, unknown>, Caption>(explain: (step: Step) => Caption) =>
  (step: Step): Caption | null => {
    const nodes = step.nodes.filter((id) => step.cluster.world.node(id).behaviour === null);
    const notes = step.notes.filter(({ node }) => nodes.includes(node));
    const last = notes.at(-1);
    return last === undefined ? null : explain({ ...step, ...last, nodes, notes });
  };

/** Adds to a condition that more servers are Byzantine than the `maxFaults` that the protocol tolerates, if they are. */
export const withFaultBound = (
  condition: Condition | null,
  { servers }: Pick<ClusterView, 'servers'>,
  maxFaults: number,
): Condition | null => {
  const liars = servers.flatMap(({ behaviour, id }) => (behaviour === null ? [] : id));
  if (condition === null || liars.length <= maxFaults) return condition;
  const excess = `${formatServers(liars, 'is', 'are')} Byzantine, which exceeds f = ${maxFaults}, so neither safety nor liveness is guaranteed.`;
  const text =
    condition.harm === 'damage' ? `${condition.text} ${excess}` : `${excess} ${condition.text}`;
  return { ...condition, isImplied: false, text };
};
