import { useEffect, useMemo, useState } from 'react';
import { useContextSession, useSession } from '../../session/store.ts';
import type { NodeId } from '../../sim/data/identifiers.ts';
import type { StageLayout } from '../layout/layout.ts';
import { stageViewModelOf, useStageViewModel } from '../use-stage.ts';
import type { RowChip } from './cells.ts';
import { conflictOutcomeChips, rowWithEarlierChipsKept } from './lingering.ts';
import { type ChipRowLayout, chipRowsOf } from './rows.ts';

const LINGER_MILLIS = 2_500;

/**
 * Returns a server's row of chips. During Play, newly discarded values and new siblings (concurrent versions) stay in
 * the row for a while, and are listed in `emphasised`.
 */
export const useChipRow = (
  id: NodeId,
  layout: StageLayout,
): { readonly row: ChipRowLayout | null | undefined; readonly emphasised: readonly RowChip[] } => {
  const { store } = useContextSession();
  const present = useStageViewModel((view) => chipRowsOf(view, layout).get(id));
  const outcome = conflictOutcomeChips(present);
  const signature = outcome.map(({ copy }) => copy?.id).join('\n');
  const [seen, setSeen] = useState(signature);
  const [kept, setKept] = useState<readonly RowChip[] | null>(null);
  if (seen !== signature) {
    setSeen(signature);
    if (outcome.length > 0 && store.getState().mode === 'playing') setKept(outcome);
  }
  // Drop the lingering chips once Play stops, so that a paused stage depends only on the moment shown.
  if (useSession(({ mode }) => kept !== null && mode !== 'playing')) setKept(null);
  useEffect(() => {
    if (kept === null) return undefined;
    const timer = setTimeout(() => setKept(null), LINGER_MILLIS);
    return () => clearTimeout(timer);
  }, [kept]);
  return useMemo(() => {
    const view = kept && stageViewModelOf(store.getState());
    if (!kept || !view) return { row: present, emphasised: [] };
    const row = rowWithEarlierChipsKept(view, layout, id, kept);
    return { row, emphasised: conflictOutcomeChips(row) };
  }, [store, present, kept, layout, id]);
};
