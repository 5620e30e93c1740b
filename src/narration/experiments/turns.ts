import { isCustomOperation } from '../../sim/clients/custom-operation.ts';
import { isRead } from '../../sim/clients/operation.ts';
import { isSameValue } from '../../sim/data/same-value.ts';
import type { UserTurn } from '../../sim/protocol/free-play.ts';
import type { InterventionRecord } from '../../sim/run/record.ts';
import type { Run } from '../../sim/run/run.ts';
import type { Intervention } from '../../sim/scenario/intervention.ts';
import { parseActions } from './set-up.ts';

/** Whether the user's action is the one asked for. They may choose another value, server or client for a request. */
const fulfils = (done: Intervention, asked: Intervention | undefined): boolean => {
  if (done.kind !== asked?.kind) return false;
  if ('operation' in done && 'operation' in asked)
    return isCustomOperation(asked.operation) || isCustomOperation(done.operation)
      ? done.operation.kind === asked.operation.kind
      : isRead(done.operation.kind) === isRead(asked.operation.kind);
  return !('node' in done && 'node' in asked) || done.node === asked.node;
};

/** Whether a request has gone to the other side of a partition from the server that the turn names. */
const isOnOtherSide = (
  run: Run,
  { entry, index }: InterventionRecord,
  asked: Intervention | undefined,
): boolean => {
  const [one, other] = [entry.intervention, asked].map(
    (each) => each?.kind === 'operation' && each.to,
  );
  return Boolean(one && other && one !== other && run.fork(index).isCut(one, other));
};

/** Whether an action leaves a later turn nothing to do, or stops the server that it needs. */
const preempts = (done: Intervention, asked: Intervention): boolean =>
  asked.kind === 'operation'
    ? (done.kind === 'kill' || done.kind === 'pause') && done.node === asked.to
    : isSameValue(done, asked);

/** Whether an experiment asks for its first turn at the end of its setup, since the decisive moment would otherwise pass. */
export const isAskedAtOnce = (run: Run, turn: UserTurn | undefined): boolean =>
  turn !== undefined &&
  ['operation', 'fireTimer'].includes(parseActions(run, turn.action)[0]?.kind ?? '');

/** Returns the turns that the user's actions have not taken, or null if an action has made one pointless. */
export const remainingTurns = (
  run: Run,
  turns: readonly UserTurn[],
  actions: readonly InterventionRecord[],
): readonly UserTurn[] | null => {
  const asked = turns.map(({ action }) => parseActions(run, action));
  let taken = 0;
  for (const action of actions) {
    const done = action.entry.intervention;
    const next = asked[taken]?.[0];
    const isPartOfTurn = asked
      .slice(Math.max(0, taken - 1), taken + 1)
      .flat()
      .some((each) => isSameValue(each, done));
    if (fulfils(done, next) && !isOnOtherSide(run, action, next)) taken++;
    else if (
      !isPartOfTurn &&
      asked
        .slice(taken)
        .flat()
        .some((each) => preempts(done, each))
    )
      return null;
  }
  return turns.slice(taken);
};
