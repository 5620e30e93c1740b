/** The unit of a figure. A rate is better when it is higher, and every other unit when it is lower. */
export type BenchmarkUnit = 'per second' | 'ms' | 'bytes' | 'ratio' | 'count';

/** One measured value, and its cell in the section's table. */
export interface BenchmarkFigure {
  readonly row: string;
  readonly column: string;
  readonly value: number;
  readonly unit: BenchmarkUnit;
}

/** A workload that is measured in one turn. */
export interface BenchCase {
  readonly name: string;
  readonly measure: () => readonly BenchmarkFigure[] | Promise<readonly BenchmarkFigure[]>;
}

/** The value and unit of each column in one row. */
type Row = Readonly<Record<string, readonly [value: number, unit: BenchmarkUnit]>>;

/** Returns the figures of one row. */
export const figuresOf = (row: string, columns: Row): readonly BenchmarkFigure[] =>
  Object.entries(columns).map(([column, [value, unit]]) => ({ row, column, value, unit }));

/** Returns a case whose figures form one row with the case's name. */
export const rowCase = (name: string, measure: () => Row | Promise<Row>): BenchCase => ({
  name,
  measure: async () => figuresOf(name, await measure()),
});

/** Returns the CPU time of this process, including its garbage collector and compiler threads. */
export const cpuMillis = (): number => {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1_000;
};

/** Returns the CPU time that `work` takes. */
export const cpuMillisOf = (work: () => void): number => {
  const start = cpuMillis();
  work();
  return cpuMillis() - start;
};

/** Runs a full garbage collection. */
export const collectGarbage = (): void => {
  if (globalThis.gc === undefined) throw new Error('Start Node with --expose-gc.');
  globalThis.gc();
};
