import { isServerId, type NodeId } from '../../../sim/data/identifiers.ts';
import styles from './RegionChooser.module.css';
import { type MapNodeDragCallbacks, useMapNodeDrag } from './use-map-node-drag.ts';

interface DraggableMapNodeProps extends MapNodeDragCallbacks {
  readonly id: NodeId;
  readonly label: string;
  readonly isHeld: boolean;
  readonly isLeader?: boolean;
}

/** A server or client on the map, which can be pressed or dragged. */
export const DraggableMapNode = ({
  id,
  label,
  isHeld,
  isLeader = false,
  ...actions
}: DraggableMapNodeProps) => (
  <button
    type="button"
    className={styles['token']}
    data-server={isServerId(id)}
    data-leads={isLeader}
    aria-label={label}
    aria-pressed={isHeld}
    translate="no"
    {...useMapNodeDrag(actions)}
  >
    {id}
  </button>
);
