import { isRead } from '../../sim/clients/operation.ts';
import type { Phases } from '../../sim/protocol/phases.ts';
import type { Run } from '../../sim/run/run.ts';
import type { FateClaim } from '../model/claim.ts';
import type { Episode } from '../model/stop.ts';
import { currentView } from './current-fates.ts';
import { type Summary, summariseFate } from './fate-summary.ts';
import { conditionOf, fatesOf } from './fates.ts';
import { isUnderWay, summariseProgress } from './rows.ts';
import { withCondition } from './summary.ts';

/** Sums up the latest write at a run's position, as a cell of What if would. Null if there is no recent write. */
export const summariseLatestWrite = (
  run: Run,
  phases: Phases<never>,
  episode: Episode | null,
): (Summary & { readonly fate: FateClaim; readonly isSettled: boolean }) | null => {
  const writes = run.operations.filter(({ operation }) => !isRead(operation.kind));
  const cluster = currentView(run, new Set(writes.map(({ id }) => id)));
  const fate = cluster && fatesOf(run.protocol, phases, cluster).at(-1);
  if (!cluster || !fate) return null;
  const summary = summariseFate(fate);
  if (isUnderWay(run, episode, fate)) {
    const progress =
      summariseProgress(fate) ?? (fate.result.reply === 'open' ? { ...summary, detail: '' } : null);
    return { ...(progress ?? summary), fate, isSettled: progress === null };
  }
  const condition = conditionOf(phases, cluster);
  const isOverridden = condition?.overridesFate && summary.tone !== 'bad';
  return {
    ...(isOverridden ? withCondition(summary, condition, [fate]) : summary),
    fate,
    isSettled: true,
  };
};
