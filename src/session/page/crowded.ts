import type { Run } from '../../sim/run/run.ts';

const MAX_SERVERS = 9;
const MAX_MESSAGES = 60;
/** The number of latest events that are examined. A run always has this many records cached. */
const RECENT_EVENTS = 1_000;

/** Returns whether a run has too many servers, or too many messages since its last action, to read round by round. */
export const isTooBusyForMessageDiagram = ({
  eventCount,
  interventions,
  protocol,
  records,
  scenario,
}: Run): boolean => {
  if (scenario.nodes > MAX_SERVERS) return true;
  const action = interventions.findLast(({ index }) => index < eventCount)?.index ?? 0;
  const recent = records.between(Math.max(action, eventCount - RECENT_EVENTS), eventCount);
  const messages = [...recent]
    .flatMap((event) =>
      event.kind === 'deliver' ? protocol.describeMessage(event.message.message) : [],
    )
    .filter(
      ({ family, isRoutine }) =>
        family !== 'acknowledgement' && !(isRoutine ?? family === 'heartbeat'),
    );
  return messages.length > MAX_MESSAGES;
};
