import type { WorldView } from '../../sim/protocol/world-view.ts';
import { messageIdOf } from '../../sim/run/record.ts';
import type { Run } from '../../sim/run/run.ts';
import { outgoingMessages } from '../cluster/broadcast.ts';
import { withoutRoutine } from '../cluster/routine-messages.ts';
import { withTurn } from '../endings/ending-caption.ts';
import type { Lookahead } from '../lookahead/lookahead.ts';
import { type NarrationStop, PLAIN_STOP } from '../model/stop.ts';
import { joinSubjects } from '../model/subjects.ts';
import type { OutcomeLog } from '../outcomes/outcome-log.ts';
import { describeInterruption } from '../phases/interruption.ts';
import { joinActions } from '../phases/join-actions.ts';
import { describeBriefCut } from '../phases/net-actions.ts';

import type { EpisodeContext } from './context.ts';

/**
 * Returns a list with the one stop (captioned moment) for the actions from `firstEvent` on, or an empty list if there
 * are none. `world` must be just after those actions.
 */
export const actionStops = (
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
  const joined = joinActions(done.length > 0 ? done : actions);
  if (joined === undefined) return [];
  const reach = describeInterruption(run, firstEvent, world);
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
      text: `${text} ${describeBriefCut(run, actions, world)}`.trimEnd(),
      subject: joinSubjects(joined.subject, { messages }),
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
  const action = actionStops(run, firstAction?.index ?? 0, log, lookahead.world);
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
  const subject = joinSubjects({ messages: withoutRoutine(log.protocol, inFlight) });
  return [
    ...(atMicros > fromMicros ? action : []),
    withTurn({ ...PLAIN_STOP, type: 'scene', subject, atMicros, event, text }, turn),
  ];
};
