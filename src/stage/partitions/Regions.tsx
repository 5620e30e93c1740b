import { memo } from 'react';
import { createPortal } from 'react-dom';
import { type Cuts, linkKey, linksOf, type Members } from '../../narration/cluster.ts';
import { partitionNodes, withTheirClients } from '../../session/network/create-partition.ts';
import { useOwnSession, useSession } from '../../session/store.ts';
import type { NodeId } from '../../sim/data/identifiers.ts';
import { type Box, pathThrough } from '../layout/geometry.ts';
import type { StageLayout } from '../layout/layout.ts';
import { useHealLinks } from '../links/link-lines.ts';
import styles from './Regions.module.css';
import { regionOutline } from './region-outline.ts';

interface RegionsProps {
  readonly layout: StageLayout;
  readonly members: Members;
  readonly cuts: Cuts;
  /** The areas of the stage that other content covers. */
  readonly covered: readonly Box[];
  /** Where the outlines go: under the nodes and all text. */
  readonly lineLayer: SVGGElement;
}

/** Lists the links that leave a side, including those of clients. */
const linksOutOf = (members: Members, side: ReadonlySet<NodeId>) =>
  linksOf(members).filter(([from, to]) => side.has(from) !== side.has(to));

/** Outlines each region. Clicking its name isolates or reconnects it. */
export const Regions = memo(({ layout, members, cuts, covered, lineLayer }: RegionsProps) => {
  const session = useOwnSession();
  const healLinks = useHealLinks();
  const regions = useSession(({ run }) => run?.scenario.regions?.names);
  return regions?.map(({ name, nodes }) => {
    const shown = regionOutline(layout, name, nodes, covered);
    if (shown === null) return null;
    const servers = new Set(nodes.filter((id) => members.servers.includes(id)));
    const links = linksOutOf({ ...members, clients: [] }, servers);
    const isOff = links.length > 0 && links.every(([from, to]) => cuts.has(linkKey(from, to)));
    const act = (): void => {
      const side = withTheirClients(servers, session);
      if (isOff) healLinks(members, cuts, linksOutOf(members, side));
      else partitionNodes(side, session);
    };
    const { left, top, right, bottom } = shown.name;
    const action = isOff ? `Reconnect ${name}` : `Isolate ${name}`;
    return (
      <g key={name} data-region={name}>
        {createPortal(
          <path className={styles['outline']} d={pathThrough(shown.outline, true)} />,
          lineLayer,
        )}
        <g
          className={styles['name']}
          role="button"
          tabIndex={0}
          aria-label={action}
          data-tip={action}
          onClick={act}
          onKeyDown={(event) => {
            if (event.key !== 'Enter' && event.key !== ' ') return;
            event.preventDefault();
            event.stopPropagation();
            act();
          }}
        >
          <rect x={left} y={top} width={right - left} height={bottom - top} rx={6} />
          <text x={(left + right) / 2} y={bottom - 6}>
            {name}
          </text>
        </g>
      </g>
    );
  });
});
