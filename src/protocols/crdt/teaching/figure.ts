import {
  effectsByKind,
  type Figure,
  type FigureBox,
  type FigureInput,
  type Figures,
  type GraphDiagram,
  type GraphVertex,
  type GridDiagram,
  nodeHeading,
  recentEvents,
  sequenceDiagram,
} from '../../../kit/internal.ts';
import {
  FAMILIES,
  type Family,
  formatObject,
  isEdit,
  objectIdOf,
  typeOf,
} from '../algorithm/objects.ts';
import { replicaNode } from '../algorithm/replica.ts';
import type { Message, Replica } from '../algorithm/state.ts';
import type { Entry } from '../algorithm/types/data-type.ts';

const MAX_COLUMNS = 5;
const MAX_TREE_SIZE = 12;

const entriesOf = ({ objects, self }: Replica, id: string): readonly Entry[] => {
  const object = objects.get(id);
  return object === undefined ? [] : typeOf(object.family, self.parameters).entries(object.payload);
};

const boxOf = ({ value, isDeleted }: Entry): FigureBox => ({
  text: value,
  style: isDeleted ? 'dashed' : 'outlined',
});

/** Draws each character as a child of the one it was inserted after. Greater IDs are higher, so the text reads depth first. */
const insertionTree = (entries: readonly Entry[]): GraphDiagram => {
  const vertices: GraphVertex[] = [
    { id: 'start', text: 'start', layer: 0, lane: 0, style: 'plain' },
  ];
  let lane = 0;
  const visit = (parent: string | null, layer: number): void => {
    const children = entries
      .filter(({ after }) => after === parent)
      .sort(
        (a, b) => Number.parseInt(b.id, 10) - Number.parseInt(a.id, 10) || (a.id < b.id ? 1 : -1),
      );
    for (const [index, child] of children.entries()) {
      if (index > 0) lane += 1;
      vertices.push({ ...boxOf(child), id: child.id, details: [child.id], layer, lane });
      visit(child.id, layer + 1);
    }
  };
  visit(null, 1);
  return {
    kind: 'graph',
    direction: 'right',
    vertices,
    edges: entries.map(({ id, after }) => ({ from: after ?? 'start', to: id })),
  };
};

const objectDiagrams = (
  input: FigureInput,
  replicas: readonly Replica[],
  family: Family,
  { id, key }: { readonly id: string; readonly key: string },
): Figure['diagrams'] => {
  const all = replicas.flatMap((replica) => entriesOf(replica, id));
  const union = new Map(
    [...all, ...all.filter(({ isDeleted }) => isDeleted)].map((entry) => [entry.id, entry]),
  );
  const hasTree = family === 'Text' && union.size <= MAX_TREE_SIZE;
  const isVector = family === 'Counter' && !union.has('all');
  const ids = isVector
    ? replicas.map(({ self }) => self.id)
    : [...union.keys()].slice(-MAX_COLUMNS).sort();
  const columns = hasTree ? [] : ids;
  const grid: GridDiagram = {
    kind: 'grid',
    columns: [
      { label: 'value' },
      ...columns.map((label) => ({ label: family === 'Counter' ? `by ${label}` : label })),
    ],
    rows: replicas.map((replica) => {
      const text =
        isVector && !replica.objects.has(id)
          ? '0'
          : formatObject(replica.objects.get(id), replica.self.parameters);
      const entries = entriesOf(replica, id);
      const cells = columns.map((column): FigureBox => {
        const entry = entries.find((each) => each.id === column);
        return entry === undefined ? { text: isVector ? '0' : '–', style: 'plain' } : boxOf(entry);
      });
      const colour = replica.objects.has(id) ? { value: `${key}=${text}` } : 'neutral';
      const held = replica.heldBack.length;
      return {
        ...nodeHeading(input, replica.self.id),
        ...(held > 0 && { detail: `${held} held back` }),
        cells: [{ text, style: 'filled', colour }, ...cells],
      };
    }),
    legend: {
      filled: 'result of a read',
      outlined: 'stored state',
      ...(all.some(({ isDeleted }) => isDeleted) && { dashed: 'tombstone' }),
    },
  };
  return hasTree
    ? [insertionTree([...union.values()]), grid]
    : [
        grid,
        sequenceDiagram<Message>(input, {
          phases: { request: null, reply: null, operation: 'op' },
        }),
      ];
};

/** For each kind of object in use, the last one edited, with its value and state at every replica. */
export const figures: Figures = (input) => {
  const replicas = input.nodes.map(({ state }) => replicaNode.of(state));
  const parameters = replicas[0]?.self.parameters;
  if (parameters === undefined) return [];
  const edits = recentEvents(input)
    .flatMap(({ effects }) => effectsByKind(effects).invocations.map(({ operation }) => operation))
    .filter(isEdit);
  const latest = new Map<Family, { readonly id: string; readonly key: string }>();
  for (const [id, { family, key }] of replicas.flatMap(({ objects }) => [...objects]))
    latest.set(family, { id, key });
  for (const edit of edits)
    latest.set(FAMILIES[edit.kind], { id: objectIdOf(edit), key: edit.key });
  const isShown = ({ key }: { readonly key: string }): boolean =>
    input.shownKeys?.includes(key) === true;
  const shownCount = [...latest.values()].filter(isShown).length;
  const followsStage = shownCount > 0 && shownCount < latest.size;
  if (latest.size === 0) latest.set('Counter', { id: '', key: '' });
  return [...latest].map(([family, { id, key }], index) => ({
    id: family.toLowerCase(),
    title: family,
    subtitle: `${typeOf(family, parameters).name}${key && ` “${key}”`}, ${parameters.propagation === 'state' ? 'state' : 'operation'}-based`,
    // Follows the stage, or else a story from one kind of object to the next.
    followsUser: true,
    isPreferred: followsStage ? isShown({ key }) : latest.size === 2 && index === 1,
    diagrams: objectDiagrams(input, replicas, family, { id, key }),
  }));
};
