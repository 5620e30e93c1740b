import { describeIndistinguishableRun } from '../../narration/local.ts';
import type { IndistinguishableRunOrigin } from '../../scenario/links/branch-tree.ts';
import type { Run } from '../../sim/run/run.ts';

/**
 * Returns the “For all n3 knows…” sentence if `run` is that indistinguishable run, unchanged and at the moment at which
 * it was opened. Otherwise null.
 */
export const indistinguishableRunCaption = (
  run: Run,
  indistinguishableRun: IndistinguishableRunOrigin | undefined,
): string | null =>
  run.nowMicros === indistinguishableRun?.atMicros &&
  run.fingerprint() === indistinguishableRun.fingerprint &&
  run.world.nodeIds.includes(indistinguishableRun.observer)
    ? describeIndistinguishableRun(run, indistinguishableRun)
    : null;
