import { type ClientPlacement, cardOf, FULL_CARD } from '../layout/client-placement.ts';

const HALO = 4;

/** Returns whether a card has room for Write and Read. A strip gives that room to a region's name. */
export const hasTools = ({ form, width }: ClientPlacement, showsRegion: boolean): boolean =>
  form === 'full' || (width >= FULL_CARD.width && !showsRegion);

/** Returns the attributes of the parts of a card that depend on its size. The prerendered frame is resized with them. */
export const cardFrameOf = (place: ClientPlacement, showsRegion = false) => {
  const { width, height } = cardOf(place);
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
      'data-shown': hasTools(place, showsRegion),
    },
    name: {
      x: place.form === 'full' ? 10 : 7,
      y: place.form === 'full' ? 19 : 16,
    },
  };
};
