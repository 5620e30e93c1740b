import {
  type Figure,
  type FigureBox,
  type FigureInput,
  type Figures,
  type GridDiagram,
  sequenceDiagram,
} from '../../../kit/internal.ts';
import { decisiveMessage, outcomes } from '../algorithm/outcomes.ts';
import {
  type General,
  type Messenger,
  messagesNeeded,
  messagesReceived,
  twoGeneralsNode,
} from '../algorithm/two-generals.ts';
import { twoGeneralsParameters } from '../paper.ts';
import { indistinguishable } from './battles.ts';

const TITLE = 'Which messenger decides?';
const ADJUSTABLE = ['chain', 'firstNeeds', 'secondNeeds'] as const;

/** The outcome for each number of delivered messages, under a plan that the user can change. */
const outcomeTable = (
  first: General,
  second: General,
  settings: FigureInput['settings'],
): Figure => {
  if (first.self.rules['two-generals/dare'] === false)
    return {
      id: 'which-messenger-decides',
      title: TITLE,
      diagrams: [],
      notes: ['Each general waits for certainty, so neither ever attacks.'],
    };
  const plan = { ...first.self.parameters, ...settings };
  const decisive = decisiveMessage(plan);
  const delivered =
    first.begunAt === null
      ? null
      : Math.max(first.heard, second.begunAt === first.begunAt ? second.heard : 0);
  const grid: GridDiagram = {
    kind: 'grid',
    columns: [first, second].map(({ self }) => ({ label: self.id, node: self.id })),
    rows: outcomes(plan).map((outcome) => ({
      label: `${outcome.arrived} delivered`,
      detail: outcome.arrived === delivered ? 'this run' : '',
      isHighlighted: outcome.arrived === delivered,
      cells: [outcome.first, outcome.second].map((attacks): FigureBox => {
        if (!attacks) return { text: 'stays' };
        return outcome.first === outcome.second
          ? { text: 'attacks', colour: 'good', style: 'filled' }
          : { text: 'attacks alone', colour: 'bad', style: 'filled' };
      }),
    })),
  };
  const controls = ADJUSTABLE.flatMap((name) => {
    const parameter = twoGeneralsParameters.find((each) => each.name === name);
    if (parameter?.kind !== 'count') return [];
    return {
      name,
      label: parameter.label,
      minimum: parameter.minimum,
      maximum: parameter.maximum,
      value: plan[name],
    };
  });
  const table = { id: 'which-messenger-decides', title: TITLE, diagrams: [grid], controls };
  if (decisive === null)
    return {
      ...table,
      notes: [
        plan.firstNeeds === 0
          ? `${first.self.id} always attacks and ${second.self.id} never does.`
          : 'Neither general ever attacks. No other plan rules out attacking alone.',
      ],
    };
  return {
    ...table,
    notes: [
      `Message ${decisive} decides the outcome, but its sender cannot tell whether it arrived.`,
    ],
    comparison: { label: 'Compare loss and delivery', contrast: indistinguishable(plan, decisive) },
  };
};

/** The order and its acknowledgements, and the outcome for each message that could be lost. */
export const figures: Figures = (input) => {
  const [first, second] = input.nodes.flatMap(({ state }) => twoGeneralsNode.read(state) ?? []);
  if (first === undefined || second === undefined) return [];
  const phaseOf = (place: number): string => (place === 1 ? 'order' : `ack ${place - 1}`);
  const messengers = sequenceDiagram<Messenger>(input, {
    phases: { request: null, reply: null, messenger: ({ place }) => phaseOf(place) },
    normalCase: ['order'],
  });
  const decisions: GridDiagram = {
    kind: 'grid',
    columns: [first, second].map(({ self }) => ({ label: self.id, node: self.id })),
    rows: [
      {
        label: 'at dawn',
        cells: [first, second].map(({ begunAt, role, decision, heard, self }): FigureBox => {
          if (begunAt === null || begunAt !== first.begunAt)
            return { text: 'has no order', style: 'dashed' };
          if (role === 'preparing')
            return self.rules['two-generals/dare'] !== false &&
              messagesReceived({ heard }) >= messagesNeeded(self)
              ? { text: 'will attack', colour: 'accent' }
              : { text: 'undecided' };
          return decision === 'attack'
            ? { text: 'attacks', colour: 'accent', style: 'filled' }
            : { text: 'stays', style: 'filled' };
        }),
      },
    ],
  };
  return [
    { id: 'messengers', title: 'Messengers', diagrams: [messengers, decisions] },
    outcomeTable(first, second, input.settings),
  ];
};
