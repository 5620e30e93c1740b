import type { InterruptibleTask } from '../../../../narration/index.ts';
import type { Run } from '../../../../sim/run/run.ts';
import { buildDiagramUpTo, type ExtendableDiagram } from '../latest.ts';
import type { RunDiagram } from '../model.ts';
import { readRunPositionFacts } from '../moment.ts';

/** A position in one version of a run's history. */
interface Position {
  readonly eventCount: number;
  readonly revision: number;
}

/** Extends a run's diagram as the run grows, in steps that are short enough for a frame. */
export class IncrementalDiagramBuilder {
  readonly #run: Run;
  readonly #keepsFuture: boolean;
  #built: (Position & ExtendableDiagram & { readonly isWhole: boolean }) | undefined;
  #building:
    | (Position & {
        readonly task: InterruptibleTask<ExtendableDiagram>;
        readonly startEvent: number;
      })
    | undefined;

  /**
   * If `keepsFuture` is true, the diagram keeps its later columns when the user rewinds, so that a click on one can
   * return to it.
   */
  constructor(run: Run, keepsFuture: boolean) {
    this.#run = run;
    this.#keepsFuture = keepsFuture;
  }

  /** The latest diagram that may be shown. During Play, it lags a little behind the run. */
  get diagram(): RunDiagram | undefined {
    return this.#built && this.#isValid(this.#built) ? this.#built.diagram : undefined;
  }

  /** Whether the diagram leaves out the beginning of the run. */
  get hasEarlier(): boolean {
    return this.#built?.isWhole === false;
  }

  /** Does a little work, and returns whether the diagram covers the moment shown. */
  step(): boolean {
    if (this.#isCurrent()) return true;
    if (!this.#building || !this.#isValid(this.#building)) {
      const moment = readRunPositionFacts(this.#run);
      const { eventCount, run, startEvent } = moment;
      const task = buildDiagramUpTo(moment, this.#built?.tracer);
      this.#building = { eventCount, revision: run.records.revision, startEvent, task };
    }
    const { startEvent, task, ...position } = this.#building;
    const { done, value } = task.next();
    if (!done) return false;
    this.#built = { ...position, ...value, isWhole: value.diagram.firstEvent <= startEvent };
    this.#building = undefined;
    return this.#isCurrent();
  }

  /**
   * Returns whether a diagram built up to this position may still be shown. It may not if an action in the past has
   * replaced some of its events, or, without `keepsFuture`, if the run has been rewound to before it.
   */
  #isValid({ eventCount, revision }: Position): boolean {
    return (
      this.#run.records.keptSince(revision) >= eventCount &&
      (this.#keepsFuture || eventCount <= this.#run.eventCount)
    );
  }

  #isCurrent(): boolean {
    if (!this.#built || !this.#isValid(this.#built)) return false;
    const { diagram, eventCount, isWhole } = this.#built;
    const now = this.#run.eventCount;
    return now === eventCount || (now < eventCount && (isWhole || now > diagram.firstEvent));
  }
}
