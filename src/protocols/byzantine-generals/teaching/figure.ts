import {
  type Figure,
  type FigureBox,
  type Figures,
  type GraphDiagram,
  type GraphVertex,
  type GridDiagram,
  nodeHeading,
  sequenceDiagram,
} from '../../../kit/internal.ts';
import {
  commanderOf,
  type General,
  generalsNode,
  type Order,
} from '../algorithm/byzantine-generals.ts';
import { buildReportTree, type ReportTree } from '../algorithm/decision.ts';

/** With more generals, the rounds and the table no longer fit in one figure. */
const MAX_STACKED = 4;

const LEGEND = {
  outlined: 'received',
  tinted: 'majority of relayed reports',
  dashed: 'no message',
  filled: 'decided',
  marked: 'a lie (the receiver cannot tell)',
};

const reportsOf = ({ self, received }: General): ReportTree =>
  buildReportTree({
    id: self.id,
    others: self.peers,
    commander: commanderOf(self),
    received,
    parameters: self.parameters,
    omitsMissing: self.rules['byzantine-generals/default'] === false,
  });

/** Returns the order received along a path, marked if its sender had received a different one. */
const reportBox = (
  generals: readonly General[],
  { received, path }: Pick<ReportTree, 'received' | 'path'>,
): FigureBox => {
  if (received === null) return { text: '–', style: 'dashed' };
  const truth = generals
    .find(({ self }) => self.id === path.at(-1))
    ?.received.get(path.slice(0, -1).join(' '));
  return {
    text: received,
    colour: { value: received },
    isMarked: truth !== undefined && truth !== received,
  };
};

const hasDecided = ({ role, decision }: General): boolean =>
  role === 'waiting' && decision !== null;

const cellFor = (
  generals: readonly General[],
  receiver: General,
  sender: string,
): FigureBox | null => {
  if (sender === receiver.self.id) return null;
  if (receiver.self.parameters.messages === 'signed') {
    const [first, ...rest] = [...receiver.received].filter(
      ([path]) => path.split(' ').at(-1) === sender,
    );
    return {
      ...reportBox(generals, { received: first?.[1] ?? null, path: first?.[0].split(' ') ?? [] }),
      details: rest.map(([, order]) => order),
    };
  }
  const root = reportsOf(receiver);
  const report = [root, ...root.children].find(({ path }) => path.at(-1) === sender);
  if (report === undefined) return null;
  // Before the last round ends, missing reports would wrongly count as retreat.
  if (
    report === root ||
    report.children.length === 0 ||
    !hasDecided(receiver) ||
    report.value === null
  )
    return reportBox(generals, report);
  return { text: report.value, colour: { value: report.value }, style: 'tinted' };
};

/** One lieutenant's recursion tree of OM(m). */
const treeOf = (generals: readonly General[], lieutenant: General): GraphDiagram => {
  const vertices: GraphVertex[] = [];
  const edges: { from: string; to: string }[] = [];
  const add = (report: ReportTree, firstLane: number): number => {
    const { path, children, value } = report;
    const end = Math.max(
      firstLane + 1,
      children.reduce((lane, child) => add(child, lane), firstLane),
    );
    const box = reportBox(generals, report);
    const majority =
      children.length > 0 && hasDecided(lieutenant) ? `, majority ${value ?? 'none'}` : '';
    vertices.push({
      ...box,
      text: `${path.at(-1)}: ${box.text}${majority}`,
      id: path.join(),
      layer: path.length,
      lane: (firstLane + end) / 2,
      nodes: path.slice(-1),
    });
    edges.push(...children.map((child) => ({ from: path.join(), to: child.path.join() })));
    return end;
  };
  add(reportsOf(lieutenant), 0);
  return { kind: 'graph', direction: 'right', vertices, edges, legend: LEGEND };
};

/** Who said what to each lieutenant and the majority; the rounds; and the recursion tree. */
export const figures: Figures = (input) => {
  const known = input.nodes.flatMap(({ state }) => generalsNode.read(state) ?? []);
  const latest = Math.max(...known.map(({ battle }) => battle?.begunAt ?? -1));
  const generals = known.map(
    (general): General =>
      general.battle?.begunAt === latest
        ? general
        : { ...general, received: new Map(), decision: null },
  );
  const lieutenants = generals.slice(1);
  const number = input.settings['lieutenant'] ?? 2;
  const chosen = generals[number - 1] ?? lieutenants[0];
  if (chosen === undefined) return [];
  const { m, messages } = chosen.self.parameters;
  const subtitle = `${messages === 'signed' ? 'SM' : 'OM'}(${m})`;
  const reports: GridDiagram = {
    kind: 'grid',
    columns: [
      ...generals.map(({ self }) => ({ ...nodeHeading(input, self.id), label: `${self.id} said` })),
      { label: 'decision', isHighlighted: true },
    ],
    rows: lieutenants.map((general) => {
      const decision = hasDecided(general) ? general.decision : null;
      return {
        ...nodeHeading(input, general.self.id),
        label: `to ${general.self.id}`,
        cells: [
          ...generals.map(({ self }) => cellFor(generals, general, self.id)),
          decision === null
            ? null
            : { text: decision, colour: { value: decision }, style: 'filled' },
        ],
      };
    }),
    legend: LEGEND,
  };
  const rounds = sequenceDiagram<Order>(input, {
    phases: { request: null, reply: null, order: ({ path }) => `round ${path.length}` },
    normalCase: Array.from({ length: m + 1 }, (_, round) => `round ${round + 1}`),
  });
  const tree = (): Figure => ({
    id: 'tree',
    title: 'Tree',
    subtitle: `${subtitle} at ${chosen.self.id}`,
    diagrams: [treeOf(generals, chosen)],
    controls: [
      {
        name: 'lieutenant',
        label: 'Lieutenant',
        minimum: 2,
        maximum: generals.length,
        value: number,
      },
    ],
  });
  return [
    ...(generals.length <= MAX_STACKED
      ? [{ id: 'who-said-what', title: 'Who said what', subtitle, diagrams: [rounds, reports] }]
      : [
          { id: 'who-said-what', title: 'Who said what', subtitle, diagrams: [reports] },
          { id: 'rounds', title: 'Rounds', subtitle, diagrams: [rounds] },
        ]),
    ...(messages === 'signed' ? [] : [tree()]),
  ];
};
