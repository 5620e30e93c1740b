/**
 * Finds the steps of an election that make no difference to its result. Play and the What happened panel must not give
 * those as reasons.
 */

import type { Phase } from '../../sim/protocol/phases.ts';
import { nodeDescriptionOf } from '../cluster/descriptions.ts';
import type { RecordedNote } from '../lookahead/notes.ts';
import type { OutcomeLog } from '../outcomes/outcome-log.ts';

/** Whether a note's server was in a minority that could not have elected anyone, however it voted. */
export const isInMinority = (
  { node, record }: RecordedNote,
  { outcomes }: OutcomeLog,
  serverCount: number,
): boolean => {
  const evidence = outcomes.findLast(
    ({ event, kind }) => (kind === 'fault' || kind === 'repair') && event < record.index,
  )?.claim?.evidence;
  return (
    evidence?.kind === 'ability' &&
    evidence.sides.some(
      ({ isAble, nodes }) => !isAble && nodes.includes(node) && 2 * nodes.length <= serverCount,
    )
  );
};

/** Whether a note is a refusal that made no difference: its election would have ended in the same way without it. */
export const isIrrelevantVoteRefusal = (
  note: RecordedNote,
  { election, isForRival }: Phase<never>,
  log: OutcomeLog,
  serverCount: number,
): boolean => {
  const { after } = note.record;
  if (election !== 'refusal' || after === null) return false;
  const { epoch } = nodeDescriptionOf(log.protocol, after);
  return (
    (isForRival && log.outcomes.some((each) => each.kind === 'elected' && each.epoch === epoch)) ||
    isInMinority(note, log, serverCount)
  );
};
