import type { PairActionRow } from '../../../narration/pairs.ts';
import type { PrintedCluster } from '../../../session/lecture/cluster-pages.ts';
import type { Session } from '../../../session/store.ts';
import type { PrintedStoryQuestion } from '../../../session/story/printed-story.ts';
import type { Micros } from '../../../sim/data/time.ts';
import type { RunDiagramDrawing } from '../../inspect/run-diagram/drawing.ts';

/** One printed page, which shows one stop of a run (a moment with a caption). */
export interface PrintoutPage {
  /** The time of the stop. Undefined if the page shows two runs that are at different times. */
  readonly atMicros?: Micros;
  /** On a page with two clusters, a caption that applies to both. */
  readonly caption?: string;
  /** The clusters on the page: either one, with its figure beside it, or two. */
  readonly sides: readonly PrintedCluster[];
  readonly question?: PrintedStoryQuestion | null;
}

/** The contents of a run's slides or handout. */
export interface Printout {
  readonly title: string;
  readonly pages: readonly PrintoutPage[];
  /** Describes what a long run's pages leave out, such as `the run before 26.4 s`. */
  readonly omission?: string | undefined;
  /** The open What if table, with its revealed cells if answers are hidden. */
  readonly cases?: { readonly view: Session; readonly revealed: readonly number[] | undefined };
  readonly diagram?: RunDiagramDrawing | undefined;
  /** For a pair of clusters, the table with each request's result in both. */
  readonly table?: {
    readonly caption: string;
    readonly titles: readonly string[];
    readonly rows: readonly PairActionRow[];
  };
}
