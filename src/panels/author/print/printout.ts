import type { ActionRow } from '../../../narration/pairs.ts';
import type { StillSide } from '../../../session/lecture/cluster-pages.ts';
import type { Session } from '../../../session/store.ts';
import type { PrintedQuestion } from '../../../session/story/printed-story.ts';
import type { Micros } from '../../../sim/data/time.ts';
import type { RunDrawing } from '../../inspect/run-diagram/drawing.ts';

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
  /** What a long run's pages leave out: `the run before 26.4 s`. */
  readonly omission?: string | undefined;
  /** The open What if table, with its revealed cells if answers are hidden. */
  readonly cases?: { readonly view: Session; readonly revealed: readonly number[] | undefined };
  readonly diagram?: RunDrawing | undefined;
  /** A pair's results. */
  readonly table?: {
    readonly caption: string;
    readonly titles: readonly string[];
    readonly rows: readonly ActionRow[];
  };
}
