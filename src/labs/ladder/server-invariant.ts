import type { LabInvariant, NodeSnapshot } from '../../kit/protocol/invariant.ts';

/** What is wrong at one server, in a few words and in a sentence. */
export type ServerProblem = readonly [label: string, sentence: string];

/** Declares an invariant of each single server by a function that describes its violation, or returns null. */
export const serverInvariant = <State>(
  name: string,
  claim: string,
  problemOf: (node: NodeSnapshot<State>) => ServerProblem | null,
): LabInvariant<State> => {
  const firstProblem = (nodes: readonly NodeSnapshot<State>[]): ServerProblem =>
    nodes.map(problemOf).find((problem) => problem !== null) ?? ['', ''];
  return {
    name,
    claim,
    blamesState: true,
    holds: (nodes) => nodes.every((node) => problemOf(node) === null),
    label: (nodes) => firstProblem(nodes)[0],
    explain: (nodes) => firstProblem(nodes)[1],
  };
};
