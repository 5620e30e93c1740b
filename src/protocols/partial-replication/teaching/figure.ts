import type { FigureBox, Figures, GridDiagram } from '../../../kit/internal.ts';
import { dependencyFigure, recentKeys } from '../../families/causal/presentation.ts';
import { formatWrite, isNewerVersion } from '../../families/causal/store.ts';
import { siteNode } from '../algorithm/site.ts';
import { replicasOf, type Server, type Write } from '../algorithm/state.ts';

const EXAMPLE_KEYS = ['x', 'y', 'z'];

const copyBox = ({ self, store, waiting }: Server, key: string): FigureBox | null => {
  if (!replicasOf(self, key).includes(self.id)) return null;
  const held = waiting.find((write) => write.key === key);
  const write = held ?? store.get(key);
  if (write === undefined) return { text: 'empty', style: 'dashed' };
  const text = formatWrite(write);
  return { text, colour: { value: text }, style: held === undefined ? 'filled' : 'outlined' };
};

/** A write's matrix, with each counter that the receiving site has yet to reach. */
const matrixGrid = (sites: readonly Server[], { matrix }: Write): GridDiagram => ({
  kind: 'grid',
  columns: sites.map(({ self }) => ({ label: `to ${self.id}`, node: self.id })),
  rows: sites.map(({ self }, sender) => ({
    label: `from ${self.id}`,
    node: self.id,
    cells: sites.map(({ applied }, receiver): FigureBox => {
      const count = matrix[sender]?.[receiver] ?? 0;
      return (applied[sender] ?? 0) < count
        ? { text: `${count}`, colour: 'caution', style: 'tinted' }
        : { text: `${count}`, style: 'plain' };
    }),
  })),
  legend: { tinted: 'not yet applied there' },
});

/** The placement of keys, and the matrix clock of a held write or else of the latest. */
export const figures: Figures = (input) => {
  const sites = input.nodes.map(({ state }) => siteNode.of(state));
  const keys = [
    ...new Set([
      ...recentKeys(
        sites.map(({ log }) => log),
        EXAMPLE_KEYS.length,
      ),
      ...EXAMPLE_KEYS,
    ]),
  ]
    .slice(0, EXAMPLE_KEYS.length)
    .sort();
  const placement: GridDiagram = {
    kind: 'grid',
    columns: sites.map(({ self }) => ({ label: self.id, node: self.id })),
    rows: keys.map((key) => ({
      label: `key ${key}`,
      cells: sites.map((site) => copyBox(site, key)),
    })),
    legend: { filled: 'applied', outlined: 'held' },
  };
  const shown =
    sites.find(({ waiting }) => waiting.length > 0)?.waiting[0] ??
    sites
      .flatMap(({ store }) => [...store.values()])
      .sort((a, b) => (isNewerVersion(a, b) ? -1 : 1))[0];
  return [
    {
      id: 'matrix',
      title: 'Matrix',
      ...(shown === undefined
        ? { diagrams: [placement] }
        : {
            subtitle: `matrix clock of ${formatWrite(shown)}`,
            diagrams: [matrixGrid(sites, shown), placement],
          }),
    },
    dependencyFigure(input),
  ];
};
