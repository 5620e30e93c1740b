import type { RealSystem } from '../../scenario/real-systems.ts';

/** Returns the link that starts a protocol's experiment. */
export const experimentAddress = (protocol: string, id: string): string =>
  `#/${protocol}/free-play?try=${id}`;

/** Returns the link to free play with the settings that model a real system. */
export const realSystemAddress = ({ id, protocol }: RealSystem): string =>
  `#/${protocol}/free-play?system=${id}`;

/** Returns the link to a protocol's What if table. */
export const whatIfTableAddress = (protocol: string, question = 'crash.nothing'): string =>
  `#/${protocol}/free-play?tab=what-if&ask=${question}`;

/** Returns the link to a line of a protocol's pseudocode, or to the line that implements a rule. */
export const pseudocodeLineAddress = (protocol: string, lineId: string): string =>
  `#/${protocol}/free-play?line=${encodeURIComponent(lineId)}`;
