import type { WorldView } from '../../sim/protocol/world-view.ts';
import { messageIdOf } from '../../sim/run/record.ts';
import type { Run } from '../../sim/run/run.ts';
import { outgoingMessages } from '../cluster/broadcast.ts';
import { withoutRoutine } from '../cluster/routine-messages.ts';
import { withTurn } from '../endings/ending-caption.ts';
import type { Forecast } from '../forecast/forecast.ts';
import { PLAIN_STOP, type Stop } from '../model/stop.ts';
import { joinSubjects } from '../model/subjects.ts';
import type { OutcomeLog } from '../outcomes/outcome-log.ts';
import { describeInterruption } from '../phases/interruption.ts';
import { joinActions } from '../phases/join-actions.ts';
import { describeBriefCut } from '../phases/net-actions.ts';

import type { EpisodeContext } from './context.ts';

/** Returns the one stop of the actions from an event on, if there are any. `world` stands just after them. */
export const actionStops = (
  run: Run,
  firstEvent: number,
  log: OutcomeLog,
  world: WorldView,
): readonly Stop[] => {
  // A forecast's log also has the later moment at which a scripted action finds its message.
  const actions = log.outcomes.filter(
    ({ action, atMicros, event }) => action && event >= firstEvent && atMicros <= world.nowMicros,
  );
  // A comparison's script suits every size, so some of its selectors find no server.
  const done = actions.filter(
    ({ event }) =>
      run.interventions.find(({ index }) => index === event)?.selected?.isDone !== false,
  );
  const joined = joinActions(done.length > 0 ? done : actions);
  if (joined === undefined) return [];
  const reach = describeInterruption(run, firstEvent, world);
  // An action on one message is about that message, and an interrupted broadcast about its other copies.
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

/** Returns the stop that opens an episode: an experiment's scene, or the actions. */
export const openingOf = (
  run: Run,
  forecast: Forecast,
  { firstAction, progress }: EpisodeContext,
): readonly Stop[] => {
  const { fromEvent, fromMicros, log } = forecast;
  const action = actionStops(run, firstAction?.index ?? 0, log, forecast.world);
  if (!progress?.scene) return action;
  const { atMicros, text, turn } = progress.scene;
  const event = fromEvent - 1 + forecast.records.filter((each) => each.atMicros <= atMicros).length;
  const inFlight = [
    ...forecast.world.messages(),
    ...forecast.records.flatMap(({ sent }) => sent),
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
