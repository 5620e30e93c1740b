import { useState } from 'react';
import type { ServerOnMap } from '../../../session/design/map-view.ts';
import { formatRegion } from '../../../sim/scenario/regions.ts';
import { Menu, type MenuGroups } from '../../../ui/Menu.tsx';
import { type MapNodeDragCallbacks, useMapNodeDrag } from '../../run/setup/use-map-node-drag.ts';
import styles from './DesignMap.module.css';

interface MapServerMarkerProps extends Omit<MapNodeDragCallbacks, 'onPress'> {
  readonly server: ServerOnMap;
  readonly menu: MenuGroups;
  readonly onRemove: () => void;
}

/** A server on the map. It can be dragged, and a press opens its menu. */
export const MapServerMarker = ({ menu, onRemove, server, ...actions }: MapServerMarkerProps) => {
  const { id, isLeader, region, role, showsRole } = server;
  const [anchor, setAnchor] = useState<HTMLElement | null>(null);
  const handlers = useMapNodeDrag({
    ...actions,
    onPress: (token) => setAnchor(anchor ? null : token),
  });
  return (
    <span className={styles['seat']}>
      {showsRole && (
        <span className={styles['role']} aria-hidden="true">
          {role}
        </span>
      )}
      <button
        type="button"
        className={styles['server']}
        data-leads={isLeader}
        data-role={(showsRole && role) || undefined}
        aria-label={`${id} in ${formatRegion(region)}${role && `: ${role}`}`}
        aria-haspopup="menu"
        aria-expanded={anchor !== null}
        translate="no"
        onKeyDown={({ key }) => (key === 'Delete' || key === 'Backspace') && onRemove()}
        {...handlers}
      >
        {id}
      </button>
      {anchor && (
        <Menu groups={menu} anchor={anchor} side="bottom" onClose={() => setAnchor(null)} />
      )}
    </span>
  );
};
