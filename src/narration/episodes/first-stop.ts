import type { WorldView } from '../../sim/protocol/world-view.ts';
import { messageIdOf } from '../../sim/run/record.ts';
import type { Run } from '../../sim/run/run.ts';
import { outgoingMessages } from '../cluster/broadcast.ts';
import { withoutRoutineMessages } from '../cluster/routine-messages.ts';
import { withUserTurnPrompt } from '../endings/ending-caption.ts';
import type { Lookahead } from '../lookahead/lookahead.ts';
import { type NarrationStop, UNMARKED_STOP_DEFAULTS } from '../model/stop.ts';
import { mergeStopSubjects } from '../model/subjects.ts';
import type { OutcomeLog } from '../outcomes/outcome-log.ts';
import { describeInterruptedBroadcast } from '../phases/interruption.ts';
import { mergeActionsIntoStop } from '../phases/join-actions.ts';
import { describeMessagesLostInBriefCut } from '../phases/net-actions.ts';

import type { EpisodeContext } from './context.ts';

/**
 * Returns a list with the one stop (captioned moment) for the actions from `firstEvent` on, or an empty list if there
 * are none. `world` must be just after those actions.
 */
export const stopsForActions = (
  run: Run,
  firstEvent: number,
  log: OutcomeLog,
  world: WorldView,
): readonly NarrationStop[] => {
  // Filter by time, because a lookahead's log also has the later moment at which a scripted action finds its message.
  const actions = log.outcomes.filter(
    ({ action, atMicros, event }) => action && event >= firstEvent && atMicros <= world.nowMicros,
  );
  // Leave out actions whose selectors found no server. A comparison's script is written for every cluster size, so it
  // has some.
  const done = actions.filter(
    ({ event }) =>
      run.interventions.find(({ index }) => index === event)?.selected?.isDone !== false,
  );
  const joined = mergeActionsIntoStop(done.length > 0 ? done : actions);
  if (joined === undefined) return [];
  const reach = describeInterruptedBroadcast(run, firstEvent, world);
  // Emphasise the message that an action targets or, for an interrupted broadcast, its remaining copies.
  const touched = actions.flatMap(({ action }) =>
    action && 'message' in action.intervention ? action.intervention.message : [],
  );
  const messages =
    reach === null
      ? world
          .messages()
          .filter(
            (each) =>
              touched.includes(messageIdOf(each)) ||
              touched.includes(messageIdOf({ ...each, copy: 0 })),
          )
      : outgoingMessages(world, reach.sender);
  const text = reach?.hasFault
    ? `${joined.action?.sentence} ${reach.text}`
    : (reach ?? joined).text;
  return [
    {
      ...joined,
      ...(reach && { isRoutine: false }),
      text: `${text} ${describeMessagesLostInBriefCut(run, actions, world)}`.trimEnd(),
      subject: mergeStopSubjects(joined.subject, { messages }),
    },
  ];
};

/**
 * Returns the first stops of an episode: the stop for its actions and, for an experiment, the stop that describes its
 * starting situation.
 */
export const firstStopOfEpisode = (
  run: Run,
  lookahead: Lookahead,
  { firstAction, progress }: EpisodeContext,
): readonly NarrationStop[] => {
  const { fromEvent, fromMicros, log } = lookahead;
  const action = stopsForActions(run, firstAction?.index ?? 0, log, lookahead.world);
  if (!progress?.scene) return action;
  const { atMicros, text, turn } = progress.scene;
  const event =
    fromEvent - 1 + lookahead.records.filter((each) => each.atMicros <= atMicros).length;
  const inFlight = [
    ...lookahead.world.messages(),
    ...lookahead.records.flatMap(({ sent }) => sent),
  ].filter(
    (each) =>
      each.sentAtMicros <= atMicros && atMicros < (each.diesAtMicros ?? each.arrivesAtMicros),
  );
  const subject = mergeStopSubjects({ messages: withoutRoutineMessages(log.protocol, inFlight) });
  return [
    ...(atMicros > fromMicros ? action : []),
    withUserTurnPrompt(
      { ...UNMARKED_STOP_DEFAULTS, type: 'scene', subject, atMicros, event, text },
      turn,
    ),
  ];
};
