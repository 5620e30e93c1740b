import type { PaperCaseReason, TableLevel, TableQuestion, Theory } from '../../../kit/internal.ts';
import { BY_HEALING, must } from './axes.ts';

/** A read straight after a write's reply. A protocol adds the axes. */
export const staleRead: TableQuestion = {
  id: 'stale-read',
  words: ['Can', 'a read miss a write'],
  scene:
    'Some links are slow, but nothing fails. A second client reads as soon as the write is acknowledged.',
  plot: { kind: 'stale-read' },
};

/** A write on each side of a partition, by the rule for merging. `merge` explains the result after the heal. */
export const bothSides = (rows: readonly TableLevel[], merge?: Theory): TableQuestion => ({
  id: 'both-sides',
  words: ['What if', 'both sides of a partition write'],
  scene: 'A client on each side updates the same key. At the end, both clients read it.',
  plot: { kind: 'both-sides', reads: true },
  rows,
  columns: BY_HEALING,
  theory:
    merge &&
    ((facts) =>
      facts.heals
        ? merge(facts)
        : must(
            'diverged',
            'Each side accepts its write without hearing from the other. That keeps both available, but they cannot agree until a message crosses.',
            'fault',
          )),
});

/** Explains a merge by timestamp, which happens in the given phase. */
export const lastWriterWins = (step: string): PaperCaseReason =>
  must(
    'damage',
    'Every replica keeps only the write with the higher timestamp. The replicas converge, but the other write is lost, although it was acknowledged.',
    step,
  );

/** Explains a merge that keeps concurrent versions, which happens in the given phase. */
export const keepsSiblings = (step: string): PaperCaseReason =>
  must(
    'both',
    'Neither write had seen the other, so neither replaces it. Every replica keeps both, and the client must reconcile them.',
    step,
  );
