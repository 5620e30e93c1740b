import type { LogCell, MessageDescription } from '../../sim/protocol/descriptions.ts';
import type { FigureColour } from '../../sim/protocol/figure.ts';

/** The epoch whose hue comes before that of epoch 1. */
const LAST_HUE = 7;

/** Returns the colour of the entries of an epoch. Elsewhere 0 is grey and means "none yet", but view 0 has entries. */
export const entryColour = (epoch: number): FigureColour => ({
  epoch: epoch === 0 ? LAST_HUE : epoch,
});

/** Returns the colour of a log entry: that of its value if it has one, otherwise that of its epoch. */
export const cellColour = ({ epoch, value }: Pick<LogCell, 'epoch' | 'value'>): FigureColour =>
  value === undefined ? entryColour(epoch) : { value };

/** Returns the colour of a message, on the stage and in figures. Refusals are red. */
export const messageColour = ({ epoch, family, value }: MessageDescription): FigureColour => {
  if (family === 'refusal') return 'bad';
  return value === undefined ? { epoch } : { value };
};
