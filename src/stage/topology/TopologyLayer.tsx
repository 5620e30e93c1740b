import { memo } from 'react';
import { linkKey } from '../../narration/cluster.ts';
import type { GraphTopology, RingTopology } from '../../sim/protocol/topology.ts';
import { Arrow, LabelPill } from '../labels/Marks.tsx';
import type { Box } from '../layout/geometry.ts';
import type { StageLayout } from '../layout/layout.ts';
import { lanePath, lineAroundServers, lineBetween } from '../links/lanes.ts';
import { laneShortOf } from '../links/partial-lanes.ts';
import { useStageViewModel } from '../use-stage.ts';
import { ringGeometry } from './ring-geometry.ts';
import styles from './TopologyLayer.module.css';

interface Props {
  readonly layout: StageLayout;
}

interface LayerProps extends Props {
  /** The boxes of the nodes and their text. */
  readonly texts: readonly Box[];
}

const Ring = ({ layout, ring, texts }: LayerProps & { readonly ring: RingTopology }) => {
  const geometry = ringGeometry(ring, layout, texts);
  if (geometry === null) return null;
  const { path, arc, virtualNodes } = geometry;
  return (
    <g className={styles['ring']} data-topology="ring">
      <path d={path} />
      {arc !== null && (
        <g className={styles['arc']}>
          <path d={arc.path} />
          <circle
            cx={arc.start.x}
            cy={arc.start.y}
            r={6}
            data-tip={`The hash of ${arc.label}. Its replicas follow clockwise, along the dark arc`}
          />
          {arc.labelPoint && (
            <text data-mark="key" x={arc.labelPoint.x} y={arc.labelPoint.y + 5}>
              {arc.label}
            </text>
          )}
        </g>
      )}
      {virtualNodes.map(({ owner, point }) => (
        <g key={`${point.x} ${point.y}`} className={styles['token']}>
          <LabelPill centre={point} text={owner} />
        </g>
      ))}
    </g>
  );
};

/**
 * Draws the edges of a topology such as a chain or star. Cut links are left out, because the link layer draws them
 * broken.
 */
const Graph = ({ layout, graph, texts }: LayerProps & { readonly graph: GraphTopology }) => {
  const cuts = useStageViewModel((view) => view.cuts);
  return (
    <g className={styles['graph']} data-topology="graph" data-directed={graph.isDirected}>
      {graph.edges.map(([from, to]) => {
        if (cuts?.has(linkKey(from, to)) || (!graph.isDirected && cuts?.has(linkKey(to, from))))
          return null;
        const lane = lineAroundServers(layout, from, to);
        const key = `${from} ${to}`;
        return graph.isDirected ? (
          <Arrow key={key} lane={laneShortOf(lane, texts)} />
        ) : (
          <path key={key} d={lanePath(lane)} />
        );
      })}
    </g>
  );
};

/**
 * Draws an overlay network. It can have hundreds of edges that change often, so the primary edges are a single path,
 * and so are the backup edges. Cut links are left out.
 */
const Overlay = ({ layout, graph }: Props & { readonly graph: GraphTopology }) => {
  const cuts = useStageViewModel((view) => view.cuts);
  // Edges run between centres, because in a dense grid the gaps alone are too short to read as lines.
  const centreOf = (id: string): string => {
    const { x = 0, y = 0 } = layout.points.get(id) ?? {};
    return `${x} ${y}`;
  };
  const pathOf = (edges: GraphTopology['edges'] = []): string =>
    edges
      .filter(([from, to]) => !cuts?.has(linkKey(from, to)) && !cuts?.has(linkKey(to, from)))
      .map(([from, to]) => {
        const line = lineBetween(layout, from, to);
        return line.via === undefined ? `M${centreOf(from)}L${centreOf(to)}` : lanePath(line);
      })
      .join('');
  return (
    <g className={styles['graph']} data-topology="overlay">
      <path className={styles['backup']} d={pathOf(graph.backupEdges)} />
      <path className={styles['primary']} d={pathOf(graph.edges)} />
    </g>
  );
};

/** Draws the protocol's ring, chain, star or overlay under the nodes. */
export const TopologyLayer = memo(({ layout, texts }: LayerProps) => {
  const topology = useStageViewModel((view) => view.topology);
  if (topology === null) return null;
  if (topology.kind === 'ring') return <Ring layout={layout} ring={topology} texts={texts} />;
  return topology.backupEdges ? (
    <Overlay layout={layout} graph={topology} />
  ) : (
    <Graph texts={texts} layout={layout} graph={topology} />
  );
});
