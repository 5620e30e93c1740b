import { isCustomOperation } from '../../sim/clients/custom-operation.ts';
import { isRead } from '../../sim/clients/operation.ts';
import { isSameValue } from '../../sim/data/same-value.ts';
import type { UserTurn } from '../../sim/protocol/free-play.ts';
import type { InterventionRecord } from '../../sim/run/record.ts';
import type { Run } from '../../sim/run/run.ts';
import type { Intervention } from '../../sim/scenario/intervention.ts';
import { parseStoryActions } from './set-up.ts';

/**
 * Whether the user's action is the one that an experiment asked for. For a request, the user may choose another value,
 * server or client.
 */
const fulfils = (done: Intervention, asked: Intervention | undefined): boolean => {
  if (done.kind !== asked?.kind) return false;
  if ('operation' in done && 'operation' in asked)
    return isCustomOperation(asked.operation) || isCustomOperation(done.operation)
      ? done.operation.kind === asked.operation.kind
      : isRead(done.operation.kind) === isRead(asked.operation.kind);
  return !('node' in done && 'node' in asked) || done.node === asked.node;
};

/** Whether the user sent a request to the other side of a partition from the server that the experiment asked for. */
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

/**
 * Whether the user's action makes a later requested action pointless: it does the same thing early, or stops the server
 * that the later action needs.
 */
const preempts = (done: Intervention, asked: Intervention): boolean =>
  asked.kind === 'operation'
    ? (done.kind === 'kill' || done.kind === 'pause') && done.node === asked.to
    : isSameValue(done, asked);

/**
 * Whether an experiment asks for its first turn (an action for the user to take) right at the end of its setup. It does
 * for a request or a timeout, since the decisive moment would otherwise pass.
 */
export const promptsFirstTurnAtOnce = (run: Run, turn: UserTurn | undefined): boolean =>
  turn !== undefined &&
  ['operation', 'fireTimer'].includes(parseStoryActions(run, turn.action)[0]?.kind ?? '');

/**
 * Returns the turns that the user has not yet taken, or null if one of the user's actions has made a turn pointless.
 */
export const remainingExperimentTurns = (
  run: Run,
  turns: readonly UserTurn[],
  actions: readonly InterventionRecord[],
): readonly UserTurn[] | null => {
  const asked = turns.map(({ action }) => parseStoryActions(run, action));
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
