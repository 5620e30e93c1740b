/** Clocks within this factor of real time stretch a deadline. With larger errors, timeouts mean nothing. */
const MAX_STRETCH = 1.25;

/** Returns the factor by which a clock's rate stretches deadlines, or null if it suspends them. */
export const stretchOf = (rate: number): number | null => {
  const stretch = Math.max(rate, 1 / rate);
  return stretch <= MAX_STRETCH ? stretch : null;
};
