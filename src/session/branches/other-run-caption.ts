import { describeTwin } from '../../narration/local.ts';
import type { TwinOrigin } from '../../scenario/links/branch-tree.ts';
import type { Run } from '../../sim/run/run.ts';

/**
 * Returns the “For all n3 knows…” sentence if `run` is that indistinguishable run, unchanged and at the moment at which
 * it was opened. Otherwise null.
 */
export const otherRunCaption = (run: Run, twin: TwinOrigin | undefined): string | null =>
  run.nowMicros === twin?.atMicros &&
  run.fingerprint() === twin.fingerprint &&
  run.world.nodeIds.includes(twin.observer)
    ? describeTwin(run, twin)
    : null;
