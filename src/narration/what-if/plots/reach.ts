import { isServerId } from '../../../sim/data/identifiers.ts';
import type { Micros } from '../../../sim/data/time.ts';
import type { Phases } from '../../../sim/protocol/phases.ts';
import { messageIdOf } from '../../../sim/run/record.ts';
import type { Run } from '../../../sim/run/run.ts';
import { dropOutgoingMessages, outgoingMessages, receiversOf } from '../../cluster/broadcast.ts';
import { withoutRoutineMessages } from '../../cluster/routine-messages.ts';
import { createEpisodeSource } from '../../episodes/episodes.ts';
import type { FaultPlan } from '../cases.ts';
import { SEPARATE_ACTIONS_MICROS, SLOW_LINK_MICROS } from './timing.ts';

/**
 * Returns the last moment before the request makes further progress, that is, before a server receives a message or the
 * faulty server times out.
 */
const lastQuietMicros = ({ protocol, world }: Run, { node }: FaultPlan): Micros =>
  Math.min(
    ...withoutRoutineMessages(protocol, world.messages()).flatMap(({ arrivesAtMicros, to }) =>
      isServerId(to) ? arrivesAtMicros : [],
    ),
    ...world.node(node).timers.map(({ firesAtMicros }) => firesAtMicros),
  ) - 1;

const dropUnreached = (run: Run, { node, reached }: FaultPlan): void => {
  if (reached !== null)
    for (const drop of dropOutgoingMessages(run.world, node, reached)) run.intervene(drop);
};

/**
 * Advances to the moment at which Next pauses for the receivers' step, so that the step gets its caption and a replay
 * in another setup can find it.
 */
const awaitStep = (run: Run, plan: FaultPlan, phases: Phases<never>): void => {
  const limitMicros = lastQuietMicros(run, plan);
  const { stops } = createEpisodeSource(
    { ...phases, horizonMicros: SLOW_LINK_MICROS },
    [],
  ).episodeFrom(run, (run.interventions.at(-1)?.index ?? 0) + 1);
  const step = stops.find(({ atMicros, phase }) => phase && atMicros >= run.nowMicros);
  const atMicros =
    step && step.atMicros <= limitMicros ? step.atMicros : run.nowMicros + SEPARATE_ACTIONS_MICROS;
  run.advanceTo(Math.max(run.nowMicros, Math.min(atMicros, limitMicros)));
};

/**
 * Sets up the situation in a case's heading: the servers that are reached handle the faulty server's last messages and
 * finish writing to their disks, and the other copies are lost. No later delay or loss can then change which servers
 * have the messages.
 */
export const deliverToReachedServers = (run: Run, plan: FaultPlan, phases: Phases<never>): void => {
  const { protocol, world } = run;
  dropUnreached(run, plan);
  const outgoing = outgoingMessages(world, plan.node);
  const receivers = receiversOf(withoutRoutineMessages(protocol, outgoing));
  if (receivers.length === 0) return;
  // Also deliver any heartbeat on the same link, so that the messages keep their order.
  for (const message of outgoing.toSorted((a, b) => a.arrivesAtMicros - b.arrivesAtMicros))
    if (receivers.includes(message.to))
      run.intervene({ kind: 'deliverNow', message: messageIdOf(message) });
  run.advanceTo(run.nowMicros);
  while (receivers.some((id) => world.node(id).pendingWrites > 0)) {
    if (run.stepForward() === null) return;
    // Drop again, because the sender may retransmit while a slow disk is writing.
    dropUnreached(run, plan);
  }
  awaitStep(run, plan, phases);
};
