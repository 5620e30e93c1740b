import type { Micros } from '../data/time.ts';

/** Any JSON value. */
export type Json = unknown;

/** A comparison story and a protocol, used as the scenario of a sweep. */
export interface StoryBase {
  readonly story: string;
  readonly protocol: string;
  /** Defaults to 5. */
  readonly servers?: number;
}

/** One value of a factor. */
export interface FactorLevel {
  readonly label: string;
  /** Its position on a numeric axis. */
  readonly value?: number;
  /**
   * New values for parts of the scenario, by path: `parameters.batchSize`, `script.0.atMicros`. With a `StoryBase`,
   * `protocol` and `servers` can be set too.
   */
  readonly set: Readonly<Record<string, Json>>;
}

/** An independent variable of a sweep. */
export interface Factor {
  readonly name: string;
  readonly unit?: string;
  readonly levels: readonly FactorLevel[];
}

/** A time in the scenario that each trial draws uniformly from a range. */
export interface RandomMoment {
  readonly path: string;
  readonly betweenMicros: readonly [Micros, Micros];
}

/** A reference value, from a publication or a formula, for one combination of levels. */
export interface PublishedFigure {
  /** One level label per factor. */
  readonly at: readonly string[];
  readonly measure: string;
  readonly statistic: 'mean' | 'median' | 'greatest';
  readonly value: number;
  /** The largest absolute difference that counts as agreement. */
  readonly tolerance: number;
  readonly source: string;
  /** Describes a known disagreement. */
  readonly note?: string;
}

/** The chart types. */
export const drawingForms = ['cumulative', 'bands', 'heat', 'bars'] as const;
export type DrawingForm = (typeof drawingForms)[number];

/** The chart shown first. Defaults follow from the measures. */
export interface Drawn {
  readonly measure?: string;
  readonly form?: DrawingForm;
  /** Whether the measure's axis is logarithmic. */
  readonly logarithmic?: boolean;
}

/** A scenario, one or two factors to vary, and the measures to take in each trial. Plain data. */
export interface Sweep {
  readonly title: string;
  /** The question that it answers, in a sentence or two. */
  readonly question: string;
  /** A library scenario's name, story text, a comparison story, or scenario JSON. */
  readonly scenario: string | StoryBase | Readonly<Record<string, Json>>;
  readonly vary: readonly Factor[];
  readonly random?: readonly RandomMoment[];
  /** Runs per combination of levels, with seeds 1, 2, … */
  readonly trials: number;
  readonly measures: readonly string[];
  readonly published?: readonly PublishedFigure[];
  readonly drawn?: Drawn;
  /** The revision of the engine that runs its trials. The default is the current one. */
  readonly engineRevision?: number;
}

/** A sweep that can be opened by its ID. */
export interface NamedSweep extends Sweep {
  readonly id: string;
}
