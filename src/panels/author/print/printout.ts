import type { ActionRow } from '../../../narration/pairs.ts';
import type { StillSide } from '../../../session/lecture/last-clusters.ts';
import type { PrintedQuestion } from '../../../session/story/printed-story.ts';
import type { Micros } from '../../../sim/data/time.ts';
import type { RunDrawing } from '../../inspect/run-diagram/drawing.ts';

/** Each page holds a simulation and a stage, so a long run's are limited. */
export const MAX_PAGES = 80;

/** One stop on paper. */
export interface Page {
  /** Missing where two runs have their own times. */
  readonly atMicros?: Micros;
  /** A caption that belongs to both clusters. */
  readonly caption?: string;
  /** One cluster, which has its figure beside it, or two. */
  readonly sides: readonly StillSide[];
  readonly question?: PrintedQuestion | null;
}

/** The contents of a run's slides or handout. */
export interface Printout {
  readonly title: string;
  readonly pages: readonly Page[];
  /** Whether stops after the first `MAX_PAGES` are left out. */
  readonly isCut?: boolean;
  readonly diagram?: RunDrawing | undefined;
  /** A pair's results. */
  readonly table?: {
    readonly caption: string;
    readonly titles: readonly string[];
    readonly rows: readonly ActionRow[];
  };
}
