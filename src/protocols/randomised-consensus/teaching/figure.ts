import {
  type FigureBox,
  type Figures,
  type GridDiagram,
  type NodeId,
  nodeHeading,
} from '../../../kit/internal.ts';
import { randomisedNode } from '../algorithm/node.ts';
import { phaseOf, phasesOf, quorumOf, roundOf } from '../algorithm/rounds.ts';
import { ABSTAIN, type Server } from '../algorithm/state.ts';

const SHOWN_ROWS = 6;
const STYLES = { send: 'outlined', adopt: 'outlined', toss: 'tinted', decide: 'filled' } as const;

const inputBox = ({ input }: Server): FigureBox | null =>
  input === null ? null : { text: input, colour: { value: input } };

const formatSeen = (values: readonly string[]): string =>
  values.every((value) => value === ABSTAIN) ? 'all abstained' : `saw ${values.join(', ')}`;

/** Shows the votes that a server used in a step, and what it concluded from them. */
const stepBox = (server: Server, step: number): FigureBox | null => {
  if (server.input === null || step > server.conclusions.length) return null;
  const votes = server.votes.get(step)?.slice(0, quorumOf(server)) ?? [];
  const ignored = server.unjustified.filter((vote) => vote.step === step);
  const details = [
    ...(votes.length > 0 ? [formatSeen(votes.map(({ value }) => value))] : []),
    ...ignored.map(({ sender }) => `ignores ${sender}`),
  ];
  const conclusion = server.conclusions.at(step);
  if (conclusion === undefined)
    return server.decision === null
      ? { text: 'waiting', shortText: '…', details, style: 'dashed' }
      : null;
  const { action, value } = conclusion;
  const verbs = {
    send: phaseOf(server, step) === 'report' ? 'propose' : 'report',
    toss: server.self.rules['randomised-consensus/toss'] === false ? 'default' : 'coin',
    adopt: 'adopt',
    decide: 'decide',
  };
  return {
    text: `${verbs[action]} ${value}`,
    shortText: value,
    details,
    colour: value === ABSTAIN ? 'neutral' : { value },
    style: STYLES[action],
    nodes: votes.map(({ sender }) => sender),
  };
};

/** Shows what the others received from a Byzantine server, since its own state says nothing about that. */
const claimBox = (servers: readonly Server[], id: NodeId, step: number): FigureBox | null => {
  const values = servers
    .filter(({ self }) => self.id !== id)
    .flatMap(({ votes, unjustified }) => [...(votes.get(step) ?? []), ...unjustified])
    .filter((vote) => vote.sender === id && vote.step === step)
    .map(({ value }) => value);
  const shortText = [...new Set(values)].sort().join(', ');
  return values.length === 0 ? null : { text: `sent ${shortText}`, shortText, colour: 'bad' };
};

/** A table of the latest steps by server. */
export const figures: Figures = (input) => {
  const servers = input.nodes.map(({ state }) => randomisedNode.of(state));
  const [first] = servers;
  if (first === undefined) return [];
  const steps = Math.max(
    ...servers.map(({ conclusions, decision }) => conclusions.length + (decision === null ? 1 : 0)),
  );
  const isByzantine = (index: number): boolean => input.nodes[index]?.behaviour !== null;
  // Earlier rounds are summed up by the estimate with which each server left them.
  const currentRound = roundOf(first, steps - 1);
  const shownSteps = [...Array(steps).keys()].filter(
    (step) =>
      roundOf(first, step) === currentRound || roundOf(first, step + 1) > roundOf(first, step),
  );
  const rows = shownSteps.slice(-SHOWN_ROWS).map((step) => {
    const isCurrent = roundOf(first, step) === currentRound;
    const hasDetails = isCurrent || step >= steps - 2;
    return {
      label: `round ${roundOf(first, step)}`,
      detail: isCurrent ? `step ${(step % phasesOf(first).length) + 1}` : 'result',
      isHighlighted: step === steps - 1,
      cells: servers.map((server, index) => {
        const box = isByzantine(index)
          ? claimBox(servers, server.self.id, step)
          : stepBox(server, step);
        return box === null || hasDetails ? box : { ...box, details: [] };
      }),
    };
  });
  const grid: GridDiagram = {
    kind: 'grid',
    columns: servers.map(({ self }) => nodeHeading(input, self.id)),
    rows: [
      {
        label: 'input',
        cells: servers.map((server, index) => (isByzantine(index) ? null : inputBox(server))),
      },
      ...rows,
    ].slice(-SHOWN_ROWS),
    legend: { tinted: 'no bit to adopt', filled: 'decision' },
  };
  return [
    {
      id: 'rounds',
      title: 'Rounds',
      subtitle: `each step waits for ${quorumOf(first)} of ${servers.length} servers`,
      diagrams: [grid],
    },
  ];
};
