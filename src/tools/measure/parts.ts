/** The kinds of generated file in a protocol's folder, the most expensive first. */
export const PARTS = ['catalogue', 'counterexamples', 'pins'] as const;

/** A kind of generated file. */
export type GeneratedFileKind = (typeof PARTS)[number];

/** One part of one protocol, which a thread measures by itself. */
export interface MeasureTask {
  readonly id: string;
  readonly part: GeneratedFileKind;
}
