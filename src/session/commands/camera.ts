import type { Session } from '../store.ts';
import type { PageCommandsByName } from './command.ts';

/** The factor by which one press zooms. */
const ZOOM_FACTOR = 1.4;

/** The distance that one press pans, as a fraction of the view. */
const PAN_FRACTION = 0.15;

const pan = (cluster: Session, key: string): void => {
  if (cluster.store.getState().camera.scale === 1) {
    const [zoomKey] = cameraCommands.zoomIn.keys;
    cluster.announce(`The whole cluster is shown. Zoom in (${zoomKey}) before panning.`);
    return;
  }
  // Panning right moves the content left.
  const x = key.endsWith('Left') ? PAN_FRACTION : key.endsWith('Right') ? -PAN_FRACTION : 0;
  const y = key.endsWith('Up') ? PAN_FRACTION : key.endsWith('Down') ? -PAN_FRACTION : 0;
  cluster.panBy({ x, y });
};

/** Zooming and panning the stage. */
export const cameraCommands = {
  zoomIn: {
    label: 'Zoom in (or scroll, or pinch)',
    shortLabel: 'Zoom in',
    keys: ['Z'],
    repeats: true,
    run: (cluster) => cluster.zoomBy(ZOOM_FACTOR),
  },
  zoomOut: {
    label: 'Zoom out',
    keys: ['Shift+Z'],
    repeats: true,
    run: (cluster) => cluster.zoomBy(1 / ZOOM_FACTOR),
  },
  fit: {
    label: 'Fit the cluster (or double-click the background)',
    shortLabel: 'Zoom to fit',
    keys: ['0'],
    run: (cluster) => cluster.fitStage(),
  },
  resetPositions: {
    label: 'Reset node positions',
    keys: ['Shift+0'],
    run: (cluster) => {
      if (!cluster.resetPositions()) cluster.announce('No node was moved.');
    },
  },
  pan: {
    label: 'Pan while zoomed in (or drag with Shift, the middle button, two fingers)',
    keys: ['Shift+ArrowLeft', 'Shift+ArrowRight', 'Shift+ArrowUp', 'Shift+ArrowDown'],
    keysLabel: 'Shift+Arrows',
    repeats: true,
    run: pan,
  },
} satisfies PageCommandsByName;
