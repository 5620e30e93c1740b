import { memo, useId, useMemo } from 'react';
import {
  type ClusterMembers,
  type CutLinks,
  type LinkKey,
  linkKey,
  type NetworkComponent,
  type ServerLink,
} from '../../narration/cluster.ts';
import { useContextSession, useSession } from '../../session/store.ts';
import type { NodeId } from '../../sim/data/identifiers.ts';
import type { MessageLane, Point } from '../layout/geometry.ts';
import type { StageLayout } from '../layout/layout.ts';
import type { ZoneBoundary } from '../partitions/boundaries.ts';
import { laneFractionAtBoundary } from '../partitions/boundaries.ts';
import type { SideStatus } from '../stage-view.ts';
import { useStageViewModel } from '../use-stage.ts';
import styles from './Links.module.css';
import { laneBetween, lanePath, laneX, laneY, lineBetween, straightLane } from './lanes.ts';
import { clickedLink, linksPath, useHealLinks } from './link-lines.ts';
import { roundTripTooltip } from './round-trip-tip.ts';

/** With more links than this they are drawn as one path, apart from the selected one. */
const MAX_SINGLE_LINKS = 70;
/**
 * With more servers than this, idle links that detour around another side of a partition are marked as unused, because
 * they would pile up along its boundary.
 */
const MAX_SERVERS_WITH_DETOURS = 7;

interface CrossProps {
  readonly at: Point;
  readonly label: string;
  readonly onPress: () => void;
}

/**
 * Marks a cut link with two strokes, distinct from a lost message's cross. Clicking it heals the
 * link.
 */
const LinkBreak = ({ at, label, onPress }: CrossProps) => (
  <g
    className={styles['break']}
    transform={`translate(${at.x} ${at.y})`}
    role="button"
    tabIndex={-1}
    aria-label={label}
    data-tip={label}
    onClick={onPress}
    onKeyDown={(event) => event.key === 'Enter' && onPress()}
  >
    <circle r={13} />
    <path d="M-7 7L-2-7M2 7L7-7" />
  </g>
);

interface LinkProps {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly layout: StageLayout;
  readonly members: ClusterMembers;
  readonly cuts: CutLinks;
  readonly boundaries: readonly ZoneBoundary[];
}

/** Returns the point at which a lane is cut: on a boundary if it crosses one. */
const cutPoint = (lane: MessageLane, boundaries: readonly ZoneBoundary[]): Point => {
  const share = laneFractionAtBoundary(lane, boundaries) ?? 0.5;
  return { x: laneX(lane, share), y: laneY(lane, share) };
};

/** Returns whether a partition's boundary runs between two nodes. If so, their cut link need not be drawn. */
const useIsAcrossBoundary = ({
  from,
  to,
  boundaries,
}: Pick<LinkProps, 'from' | 'to' | 'boundaries'>): boolean =>
  useStageViewModel(
    ({ sideStatuses }) =>
      boundaries.length > 0 &&
      // A client that reaches both sides, or neither, belongs to no side, so no boundary separates it from a server.
      sideStatuses.some(({ part }) => part.servers.includes(from) || part.clients.includes(from)) &&
      sideStatuses.some(({ part: { servers, clients } }) => {
        const has = (id: NodeId): boolean => servers.includes(id) || clients.includes(id);
        return has(from) !== has(to);
      }),
  ) === true;

const Lines = ({ from, to, layout, cuts }: LinkProps) => {
  const there = cuts.has(linkKey(from, to));
  const back = cuts.has(linkKey(to, from));
  if (there === back) {
    const path = lanePath(lineBetween(layout, from, to));
    return <path className={there ? styles['cutLine'] : styles['line']} d={path} />;
  }
  return (
    <>
      <path
        className={there ? styles['cutLine'] : styles['line']}
        d={lanePath(laneBetween(layout, from, to))}
      />
      <path
        className={back ? styles['cutLine'] : styles['line']}
        d={lanePath(laneBetween(layout, to, from))}
      />
    </>
  );
};

/** A link between two servers, which opens its menu when clicked. */
const Link = memo((props: LinkProps) => {
  const session = useContextSession();
  const healLinks = useHealLinks();
  const { from, to, layout, members, cuts, boundaries } = props;
  const isSelected = useSession(
    ({ selection }) =>
      selection?.kind === 'link' &&
      ((selection.from === from && selection.to === to) ||
        (selection.from === to && selection.to === from)),
  );
  const tip = useSession(({ run }) => roundTripTooltip(run, from, to));
  const isAcross = useIsAcrossBoundary(props);
  const isUnused = useStageViewModel(({ nodes }) =>
    [from, to].some((id) => nodes.get(id)?.status === 'down'),
  );
  const isGone = useStageViewModel(({ nodes }) =>
    [from, to].some((id) => nodes.get(id)?.isDestroyed),
  );
  const line = lineBetween(layout, from, to);
  const there = cuts.has(linkKey(from, to));
  const back = cuts.has(linkKey(to, from));
  if (((isAcross && there && back) || (isGone && (there || back))) && !isSelected) return null;
  const cross = (): Point => {
    if (there && back) return cutPoint(line, boundaries);
    return cutPoint(
      there ? laneBetween(layout, from, to) : laneBetween(layout, to, from),
      boundaries,
    );
  };
  const mend = () => healLinks(members, cuts, [[from, to]]);
  const isCrowded = members.servers.length > MAX_SERVERS_WITH_DETOURS;
  return (
    <g
      className={styles['link']}
      data-selected={isSelected}
      data-link={linkKey(from, to)}
      data-unused={isUnused || (isCrowded && line.via !== undefined && !there && !back)}
    >
      <Lines {...props} />
      {/* biome-ignore lint/a11y/noAriaHiddenOnFocusable: links are reached by keyboard in the inspector */}
      <path
        className={styles['target']}
        aria-hidden="true"
        d={lanePath(line)}
        data-tip={tip}
        onClick={() => session.selectOnStage({ kind: 'link', from, to })}
      />
      {(there || back) && <LinkBreak at={cross()} label={`Heal ${from} – ${to}`} onPress={mend} />}
    </g>
  );
});

interface ServerLinksProps {
  readonly layout: StageLayout;
  readonly members: ClusterMembers;
  readonly cuts: CutLinks;
  /** The links drawn even when idle; null if there are too many. */
  readonly idle: readonly ServerLink[] | null;
  readonly sideStatuses: readonly SideStatus[];
  readonly boundaries: readonly ZoneBoundary[];
}

const hasBoth = (part: NetworkComponent | undefined, from: NodeId, to: NodeId): boolean =>
  part !== undefined && part.servers.includes(from) === part.servers.includes(to);

/** Lists each server link that is cut in one or both directions, unless a partition explains it. */
const cutLinksOf = (
  { servers }: ClusterMembers,
  cuts: CutLinks,
  sideStatuses: readonly SideStatus[],
): readonly (readonly [NodeId, NodeId])[] => {
  const known = new Set(servers);
  const links = new Map<LinkKey, readonly [NodeId, NodeId]>();
  for (const key of cuts) {
    const [from = '', to = ''] = key.split('>');
    if (!known.has(from) || !known.has(to) || links.has(linkKey(to, from))) continue;
    links.set(key, [from, to]);
  }
  return [...links.values()].filter(([from, to]) =>
    sideStatuses.every(({ part }) => hasBoth(part, from, to)),
  );
};

/**
 * Draws all links as two paths: open links, unless there are too many to distinguish, and links cut
 * in either direction. The selected link is drawn separately.
 */
const ManyLinks = (props: ServerLinksProps) => {
  const session = useContextSession();
  const { layout, members, idle, cuts, sideStatuses, boundaries } = props;
  const selected = useSession(({ selection }) => (selection?.kind === 'link' ? selection : null));
  const lines = useMemo(() => {
    if (idle === null) return { cut: cutLinksOf(members, cuts, sideStatuses), open: [] };
    const isCut = ([from, to]: ServerLink) =>
      cuts.has(linkKey(from, to)) || cuts.has(linkKey(to, from));
    const isRouted = ([from, to]: ServerLink) =>
      laneFractionAtBoundary(straightLane(layout, from, to), boundaries) !== null;
    return {
      cut: idle.filter(
        ([from, to]) =>
          isCut([from, to]) && sideStatuses.every(({ part }) => hasBoth(part, from, to)),
      ),
      open: idle.filter((link) => !isCut(link) && !isRouted(link)),
    };
  }, [members, idle, cuts, sideStatuses, layout, boundaries]);
  const paths = useMemo(
    () => ({ open: linksPath(lines.open, layout), cut: linksPath(lines.cut, layout) }),
    [lines, layout],
  );
  return (
    <g className={styles['many']}>
      <path className={styles['line']} d={paths.open} />
      <path className={styles['cutLine']} d={paths.cut} />
      {/* biome-ignore lint/a11y/noAriaHiddenOnFocusable: links are reached by keyboard in the inspector */}
      <path
        className={styles['manyTarget']}
        aria-hidden="true"
        d={paths.open + paths.cut}
        data-link="many"
        onClick={(event) => {
          const pressed = clickedLink(event, [...lines.open, ...lines.cut], layout);
          if (pressed !== null) session.selectOnStage(pressed);
        }}
      />
      {selected !== null &&
        members.servers.includes(selected.from) &&
        members.servers.includes(selected.to) && (
          <Link from={selected.from} to={selected.to} {...props} />
        )}
    </g>
  );
};

/** The links between servers. */
export const ServerLinks = memo((props: ServerLinksProps) => {
  const { layout, members, idle, cuts, boundaries } = props;
  if (idle === null || idle.length > MAX_SINGLE_LINKS) return <ManyLinks {...props} />;
  return (
    <g>
      {idle.map(([from, to]) => (
        <Link
          key={linkKey(from, to)}
          from={from}
          to={to}
          layout={layout}
          members={members}
          cuts={cuts}
          boundaries={boundaries}
        />
      ))}
    </g>
  );
});

interface ClientLinkProps {
  /** Whether the toolbar's next request takes this link. */
  readonly isNext: boolean;
  /** True if the link leads to the server that answered a read that the stage marks as a violation. */
  readonly isEvidence: boolean;
  readonly client: NodeId;
  readonly server: NodeId;
  readonly layout: StageLayout;
  readonly members: ClusterMembers;
  readonly cuts: CutLinks;
  readonly boundaries: readonly ZoneBoundary[];
}

/** The dotted line from a client to the server it talks to. */
export const ClientLink = memo(
  ({ client, server, layout, members, cuts, boundaries, isNext, isEvidence }: ClientLinkProps) => {
    const head = useId();
    const session = useContextSession();
    const healLinks = useHealLinks();
    const line = lineBetween(layout, client, server);
    const appearance = useStageViewModel(({ clients }) => clients.get(client));
    const path = lanePath(line);
    const isCut = cuts.has(linkKey(client, server)) || cuts.has(linkKey(server, client));
    const tip = useSession(({ run }) => roundTripTooltip(run, client, server));
    if (useIsAcrossBoundary({ from: client, to: server, boundaries }) && isCut) return null;
    // Hide an uncut line that would cross a partition's boundary. Its client reaches several sides, and only its
    // messages are drawn crossing.
    if (!isCut && laneFractionAtBoundary(line, boundaries) !== null) return null;
    return (
      <g className={styles['link']} data-link={linkKey(client, server)}>
        {isNext && (
          <marker id={head} orient="auto" markerUnits="userSpaceOnUse" overflow="visible">
            <path className={styles['head']} d="M8-5L16 0L8 5" />
          </marker>
        )}
        <path
          className={styles[isCut ? 'cutLine' : 'clientLine']}
          data-idle={appearance?.waitingSinceMicros === null}
          data-evidence={isEvidence || undefined}
          d={path}
          markerStart={isNext ? `url(#${head})` : undefined}
        />
        {/* biome-ignore lint/a11y/noAriaHiddenOnFocusable: links are reached by keyboard in the inspector */}
        <path
          className={styles['target']}
          aria-hidden="true"
          d={path}
          data-tip={
            isNext
              ? `The next request goes to ${server}. Select another server to ask that one.`
              : tip
          }
          onClick={() => session.selectOnStage({ kind: 'link', from: client, to: server })}
        />
        {isCut && (
          <LinkBreak
            at={cutPoint(line, boundaries)}
            label={`Heal ${client} – ${server}`}
            onPress={() => healLinks(members, cuts, [[client, server]])}
          />
        )}
      </g>
    );
  },
);
