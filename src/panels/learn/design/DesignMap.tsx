import { Users } from 'lucide-react';
import { useEffect, useRef, useState } from 'react';
import { DESIGN_OPTIONS } from '../../../course/design/design-options.ts';
import type { DesignReport } from '../../../course/design/judge-design.ts';
import { DESIGN_SIZES, type LearnerDesign } from '../../../course/design/problem.ts';
import { type FailureTableCell, formatLatency } from '../../../narration/failures.ts';
import {
  addDesignServer,
  moveServerToRegion,
  removeDesignServer,
  reorderServer,
} from '../../../session/design/edit-design.ts';
import {
  listRegionRoutes,
  originRegionOf,
  type ServerOnMap,
} from '../../../session/design/map-view.ts';
import { formatRegion } from '../../../sim/scenario/regions.ts';
import {
  roundTripMicros,
  WORLD_REGIONS,
  type WorldRegion,
} from '../../../sim/scenario/world-regions.ts';
import { REMOVE } from '../../../text/standard-shortcuts.ts';
import { tipAttributes } from '../../../ui/Button.tsx';
import { PlusIcon } from '../../../ui/control-icons.tsx';
import type { MenuGroups } from '../../../ui/Menu.tsx';
import { mapPointToCssOffsets, regionAt } from '../../run/setup/map-geometry.ts';
import outline from '../../run/setup/outline.json' with { type: 'json' };
import { RegionMap } from '../../run/setup/RegionMap.tsx';
import styles from './DesignMap.module.css';
import { MapServerMarker } from './MapServerMarker.tsx';
import { layOutRouteOnMap } from './route-geometry.ts';

interface DesignMapProps {
  readonly design: LearnerDesign;
  readonly servers: readonly ServerOnMap[];
  readonly users: readonly WorldRegion[];
  readonly report: DesignReport | undefined;
  readonly onChange: (design: LearnerDesign) => void;
}

const formatTrip = (from: WorldRegion, to: WorldRegion): string =>
  formatLatency(roundTripMicros(from, to));

const formatTime = (micros: number | null | undefined): string => {
  if (micros === undefined) return '…';
  return micros === null ? 'fails' : formatLatency(micros);
};

const UserTimes = ({ cell }: { readonly cell: FailureTableCell | undefined }) => (
  <div className={styles['users']} data-tip="The times that users here get while nothing fails">
    <Users role="img" aria-label="Users" />
    <dl>
      <dt>write</dt>
      <dd>{formatTime(cell?.service.writeMicros)}</dd>
      <dt>read</dt>
      <dd>{formatTime(cell?.service.readMicros)}</dd>
    </dl>
  </div>
);

/** The map of a design, on which servers are added, moved and removed. */
export const DesignMap = ({ design, onChange, report, servers, users }: DesignMapProps) => {
  const map = useRef<HTMLDivElement>(null);
  const [target, setTarget] = useState<WorldRegion>();
  // The region to focus after a server is moved or removed. That server's button is unmounted and would lose the focus,
  // so the region's last server, or else its Add button, takes it.
  const [focus, setFocus] = useState<{ readonly region: WorldRegion }>();
  useEffect(() => {
    const site = focus && map.current?.querySelector(`[data-region="${focus.region}"]`);
    const controls = [...(site?.querySelectorAll('button') ?? [])];
    (controls.at(-2) ?? controls.at(-1))?.focus({ preventScroll: true });
  }, [focus]);
  const origin = originRegionOf(design, users);
  const routes = listRegionRoutes(design, users, report).map((route) => ({
    ...route,
    ...layOutRouteOnMap(route),
  }));
  const healthy = report?.rows[0]?.cells;
  const { roles } = DESIGN_OPTIONS[design.protocol];
  const isFull = servers.length >= DESIGN_SIZES.maximum;
  const change = (next: LearnerDesign, region: WorldRegion): void => {
    onChange(next);
    setFocus({ region });
  };
  const move = ({ index, isLeader, region }: ServerOnMap, to: WorldRegion | undefined): void => {
    if (to && to !== region) change(moveServerToRegion(design, index, to, isLeader), to);
  };
  const remove = ({ index, region }: ServerOnMap): void =>
    change(
      removeDesignServer(design, index, servers.find(({ isLeader }) => isLeader)?.index),
      region,
    );
  const menuOf = (server: ServerOnMap): MenuGroups => {
    const { index, region } = server;
    const reorder = (label: string, to: number) =>
      roles === 'order' &&
      index !== to && { label, onSelect: () => change(reorderServer(design, index, to), region) };
    return [
      [
        servers.length > DESIGN_SIZES.minimum && {
          label: 'Remove',
          shortcut: REMOVE,
          onSelect: () => remove(server),
        },
        roles === 'leader' &&
          region !== design.leader && {
            label: `Start with the leader in ${formatRegion(region)}`,
            onSelect: () => change({ ...design, leader: region }, region),
          },
        reorder('Put first in the order', 0),
        reorder('Put last in the order', servers.length - 1),
      ],
      WORLD_REGIONS.filter((each) => each !== region).map((each) => ({
        label: `Move to ${formatRegion(each)}`,
        detail: `${formatTrip(region, each)} away`,
        onSelect: () => move(server, each),
      })),
    ];
  };
  const regionUnder = (x: number, y: number): WorldRegion | undefined =>
    map.current ? regionAt(map.current, x, y) : undefined;
  const overlay = (
    <>
      {routes.flatMap(({ from, isDeciding, segments, to }) =>
        segments.map(([{ x: x1, y: y1 }, { x: x2, y: y2 }]) => (
          <line key={from + to + x1} data-deciding={isDeciding} {...{ x1, x2, y1, y2 }} />
        )),
      )}
      {[...new Set(design.servers)].map((region) => (
        <circle key={region} cx={outline.sites[region].x} cy={outline.sites[region].y} r={9} />
      ))}
    </>
  );
  const siteAttributes = (region: WorldRegion) => ({
    role: 'group',
    'aria-label': formatRegion(region),
    'data-region': region,
    'data-used': design.servers.includes(region) || users.includes(region),
    'data-target': region === target,
  });
  const renderSite = (region: WorldRegion) => (
    <>
      <span className={styles['name']}>
        <b>{formatRegion(region)}</b>
        {region !== origin && (
          <small data-tip={`The round trip from ${formatRegion(origin)}`}>
            {formatTrip(origin, region)}
          </small>
        )}
      </span>
      <span className={styles['servers']}>
        {servers
          .filter((server) => server.region === region)
          .map((server) => (
            <MapServerMarker
              key={server.id}
              server={server}
              menu={menuOf(server)}
              onRemove={() => remove(server)}
              onDrag={(point) => setTarget(point && regionUnder(...point))}
              onDrop={(x, y) => {
                setTarget(undefined);
                move(server, regionUnder(x, y));
              }}
            />
          ))}
        <button
          type="button"
          className={styles['add']}
          aria-label={`Add a server in ${formatRegion(region)}`}
          aria-disabled={isFull}
          {...(isFull &&
            tipAttributes({ tip: `A design has at most ${DESIGN_SIZES.maximum} servers` }))}
          onClick={() => isFull || onChange(addDesignServer(design, region))}
        >
          <PlusIcon />
        </button>
      </span>
      {users.includes(region) && <UserTimes cell={healthy?.[users.indexOf(region)]} />}
    </>
  );
  return (
    <div className={styles['frame']}>
      <RegionMap
        ref={map}
        role="group"
        aria-label="Map"
        classes={styles}
        {...{ overlay, renderSite, siteAttributes }}
      >
        {routes.map(({ from, isDeciding, label, to }) => (
          <span
            key={from + to}
            className={styles['trip']}
            style={mapPointToCssOffsets(label)}
            data-deciding={isDeciding}
            data-tip={`The round trip between ${formatRegion(from)} and ${formatRegion(to)}${isDeciding ? '. The slowest request travels this way' : ''}`}
          >
            <span className="unseen">{`${formatRegion(from)} to ${formatRegion(to)} and back: `}</span>
            {formatTrip(from, to)}
          </span>
        ))}
      </RegionMap>
    </div>
  );
};
