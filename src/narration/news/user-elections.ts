/** Makes an election the result of a fault in a user's protocol, which has no condition of its own that would name a leader. */

import { isUserProtocol } from '../../sim/protocol/state-changes.ts';
import type { Run } from '../../sim/run/run.ts';
import { sentencesOf } from '../../text/prose.ts';
import { wordEnding } from '../endings/ending-caption.ts';
import type { Stop } from '../model/stop.ts';

/** Adds an episode's only election to an ending that would otherwise just list the faults. */
export const recallElection = ({ protocol }: Run, stops: readonly Stop[]): readonly Stop[] => {
  if (!isUserProtocol(protocol)) return stops;
  const [election, second] = stops.filter(({ ending, kind }) => !ending && kind === 'elected');
  if (election === undefined || second !== undefined) return stops;
  const [sentence = ''] = sentencesOf(election.text, []);
  return stops.map((stop) => {
    if (stop.type !== 'ending' || stop.lastStep || stop.atMicros < election.atMicros) return stop;
    const { ending } = stop;
    if (ending.violation || ending.mishap || ending.claims.some(({ kind }) => kind !== 'faults'))
      return stop;
    const { claims, text } = wordEnding([
      { source: 'plain', kind: 'elected', text: sentence },
      ...ending.claims,
    ]);
    return { ...stop, text, ending: { ...ending, claims } };
  });
};
