import { type ClientPlacement, cardSizeOf, FULL_CARD_SIZE } from '../layout/client-placement.ts';

const HALO = 4;

/**
 * Returns whether a client's card has room for the Write and Read buttons. On a strip (the two-line card), a region's
 * name takes that room.
 */
export const hasRoomForCardButtons = (
  { form, width }: ClientPlacement,
  showsRegion: boolean,
): boolean => form === 'full' || (width >= FULL_CARD_SIZE.width && !showsRegion);

/**
 * Returns the SVG attributes of those parts of a client's card that depend on its size. They are also used to resize
 * the prerendered home page.
 */
export const cardFrameAttributesOf = (place: ClientPlacement, showsRegion = false) => {
  const { width, height } = cardSizeOf(place);
  const around = (margin: number) => ({
    x: -width / 2 - margin,
    y: -height / 2 - margin,
    width: width + 2 * margin,
    height: height + 2 * margin,
  });
  return {
    halo: around(HALO),
    card: around(0),
    face: { transform: `translate(${-width / 2} ${-height / 2})` },
    idle: place.form === 'full' ? { x: 11, y: 48 } : { x: 7, y: 36 },
    tools: {
      transform: `translate(${width} ${place.form === 'full' ? 2 : 0})`,
      'data-shown': hasRoomForCardButtons(place, showsRegion),
    },
    name: {
      x: place.form === 'full' ? 10 : 7,
      y: place.form === 'full' ? 19 : 16,
    },
  };
};
