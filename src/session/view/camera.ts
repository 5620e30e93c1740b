/**
 * The zoom factor and centre of the view. Fractional coordinates keep it stable when the window is resized.
 */
export interface Camera {
  readonly scale: number;
  readonly x: number;
  readonly y: number;
}

/** A point in fractional coordinates, from 0 to 1. */
export interface FractionalPoint {
  readonly x: number;
  readonly y: number;
}

/** Shows the whole stage. */
export const DEFAULT_CAMERA: Camera = { scale: 1, x: 0.5, y: 0.5 };

export const MAX_CAMERA_ZOOM = 8;

/** How far the view may extend past the stage's edge, as a fraction of the view. */
const BEYOND = 0.12;

const clamped = (value: number, least: number, most: number): number =>
  Math.min(Math.max(value, least), most);

/** Clamps zoom and pan to the stage. */
export const clampCamera = ({ scale, x, y }: Camera): Camera => {
  const next = clamped(scale, 1, MAX_CAMERA_ZOOM);
  if (next <= 1) return DEFAULT_CAMERA;
  const half = (0.5 - BEYOND * Math.min(1, next - 1)) / next;
  return { scale: next, x: clamped(x, half, 1 - half), y: clamped(y, half, 1 - half) };
};

/** Converts fractional screen coordinates to stage coordinates. */
export const screenToStage = ({ scale, x, y }: Camera, seen: FractionalPoint): FractionalPoint => ({
  x: x + (seen.x - 0.5) / scale,
  y: y + (seen.y - 0.5) / scale,
});

/** Converts fractional stage coordinates to screen coordinates. */
export const stageToScreen = (
  { scale, x, y }: Camera,
  place: FractionalPoint,
): FractionalPoint => ({
  x: (place.x - x) * scale + 0.5,
  y: (place.y - y) * scale + 0.5,
});

/** Zooms about a screen point, optionally moving it to another. */
export const zoomCamera = (
  camera: Camera,
  factor: number,
  about: FractionalPoint,
  to: FractionalPoint = about,
): Camera => {
  const scale = clamped(camera.scale * factor, 1, MAX_CAMERA_ZOOM);
  const held = screenToStage(camera, about);
  return clampCamera({
    scale,
    x: held.x - (to.x - 0.5) / scale,
    y: held.y - (to.y - 0.5) / scale,
  });
};

/** Pans by a fraction of the screen; positive `x` moves the content right. */
export const panCamera = (camera: Camera, by: FractionalPoint): Camera =>
  clampCamera({
    scale: camera.scale,
    x: camera.x - by.x / camera.scale,
    y: camera.y - by.y / camera.scale,
  });
