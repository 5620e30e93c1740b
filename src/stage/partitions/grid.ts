import { clamp } from '../../sim/data/arithmetic.ts';
import { type Box, distance, interpolate, type Point, type Size } from '../layout/geometry.ts';

/** The approximate side of a cell, in stage units. */
export const CELL = 8;
/** On a phone, two sides' labels can be closer than a usual cell is wide. */
export const PHONE_CELL = 4;

/** The stage divided into cells, which are numbered row by row. */
export class Grid {
  readonly columns: number;
  readonly rows: number;
  readonly count: number;
  readonly side: number;
  readonly #size: Size;

  constructor(size: Size, side: number = CELL) {
    this.#size = size;
    this.side = side;
    this.columns = Math.ceil(size.width / this.side);
    this.rows = Math.ceil(size.height / this.side);
    this.count = this.columns * this.rows;
  }

  /** Returns the point at a column and row, which may be fractional. */
  pointAt(column: number, row: number): Point {
    const { width, height } = this.#size;
    return { x: (column / this.columns) * width, y: (row / this.rows) * height };
  }

  centreOf(cell: number): Point {
    return this.pointAt((cell % this.columns) + 0.5, Math.floor(cell / this.columns) + 0.5);
  }

  /** Returns the cell that contains a point, or the nearest one. */
  cellAt({ x, y }: Point): number {
    const column = clamp(Math.floor((x / this.#size.width) * this.columns), 0, this.columns - 1);
    const row = clamp(Math.floor((y / this.#size.height) * this.rows), 0, this.rows - 1);
    return row * this.columns + column;
  }

  cellsIn({ left, top, right, bottom }: Box): readonly number[] {
    const first = this.cellAt({ x: left, y: top });
    const span = this.cellAt({ x: right, y: top }) - first;
    const last = this.cellAt({ x: left, y: bottom });
    const cells: number[] = [];
    for (let start = first; start <= last; start += this.columns)
      for (let cell = start; cell <= start + span; cell++) cells.push(cell);
    return cells;
  }

  /** Returns cells along a polyline, each of which shares a side with the one before. */
  cellsAlong(line: readonly Point[]): readonly number[] {
    const cells: number[] = [];
    line.forEach((to, index) => {
      const from = line[index - 1] ?? to;
      const steps = Math.max(1, Math.ceil((2 * distance(from, to)) / this.side));
      for (let step = 1; step <= steps; step++) {
        const cell = this.cellAt(interpolate(from, to, step / steps));
        const before = cells.at(-1) ?? cell;
        const turn = before + (cell % this.columns) - (before % this.columns);
        if (turn !== before && turn !== cell) cells.push(turn);
        if (cell !== cells.at(-1)) cells.push(cell);
      }
    });
    return cells;
  }

  /**
   * Visits cells that share a side, cheapest first, until one is a goal or costs more than `maxCost`. `costOf`
   * returns the total cost of reaching a cell from its neighbour, or infinity if it cannot be entered.
   */
  #flood(
    sources: readonly number[],
    costOf: (cell: number, origin: number, costBefore: number) => number,
    isGoal: (cell: number) => boolean = () => false,
    maxCost = Number.POSITIVE_INFINITY,
  ) {
    const { columns, count } = this;
    const costs = new Float64Array(count).fill(Number.POSITIVE_INFINITY);
    const previous = new Int32Array(count).fill(-1);
    const origins = new Int32Array(count);
    const isDone = new Uint8Array(count);
    // Costs are small, so one bucket for each whole number serves as the priority queue.
    const buckets = [[...sources]];
    for (const cell of sources) [costs[cell], origins[cell]] = [0, cell];
    let level = 0;
    const enter = (next: number, cell: number): void => {
      if (next < 0 || next >= count || isDone[next] === 1) return;
      const origin = origins[cell] ?? cell;
      const cost = costOf(next, origin, costs[cell] ?? 0);
      if (cost >= (costs[next] ?? 0)) return;
      costs[next] = cost;
      previous[next] = cell;
      origins[next] = origin;
      const bucket = Math.max(level, Math.round(cost));
      buckets[bucket] ??= [];
      buckets[bucket].push(next);
    };
    for (; level < buckets.length && level <= maxCost; level++)
      for (const cell of buckets[level] ?? []) {
        if (isDone[cell] === 1) continue;
        isDone[cell] = 1;
        if (isGoal(cell)) return { costs, previous, origins, goal: cell };
        if (cell % columns > 0) enter(cell - 1, cell);
        if (cell % columns < columns - 1) enter(cell + 1, cell);
        enter(cell - columns, cell);
        enter(cell + columns, cell);
      }
    return { costs, previous, origins, goal: -1 };
  }

  #distanceBetween(cell: number, source: number): number {
    const { columns } = this;
    const across = (cell % columns) - (source % columns);
    const down = Math.floor(cell / columns) - Math.floor(source / columns);
    return this.side * Math.sqrt(across * across + down * down);
  }

  /**
   * Grows the sources until they fill the grid, so that every cell is connected to its source. Returns
   * each cell's source and its distance from it in stage units. `isFree` cells count as no distance.
   */
  grow(
    sources: readonly number[],
    isFree: (cell: number, source: number) => boolean,
  ): { readonly origins: Int32Array; readonly distances: Float64Array } {
    const { origins, costs } = this.#flood(sources, (cell, source) =>
      isFree(cell, source) ? 0 : this.#distanceBetween(cell, source),
    );
    return { origins, distances: costs };
  }

  /** Returns each cell's distance from the sources in stage units. Beyond `reach`, it may be infinite. */
  distancesFrom(sources: readonly number[], reach: number): Float64Array {
    const costOf = (cell: number, source: number): number => this.#distanceBetween(cell, source);
    // A cell within reach can be entered from a neighbour that is just beyond it.
    return this.#flood(sources, costOf, undefined, reach + this.side).costs;
  }

  /** Returns the corners of the cheapest path from a source to a goal, or null if there is none. */
  findPath(
    sources: readonly number[],
    isGoal: (cell: number) => boolean,
    weightOf: (cell: number) => number,
  ): readonly Point[] | null {
    const { costs, previous, goal } = this.#flood(
      sources,
      (cell, _, before) => before + weightOf(cell),
      isGoal,
    );
    if (goal === -1) return null;
    const cells = [goal];
    for (let cell = previous[goal] ?? -1; cell !== -1; cell = previous[cell] ?? -1)
      cells.unshift(cell);
    const isShortCut = (from: number, to: number): boolean => {
      let spare = (costs[to] ?? 0) - (costs[from] ?? 0);
      return this.cellsAlong([this.centreOf(from), this.centreOf(to)]).every((cell, index) => {
        if (index > 0) spare -= weightOf(cell);
        return spare >= 0;
      });
    };
    const corners: Point[] = [];
    for (let from = 0; from < cells.length; ) {
      const start = cells[from] ?? goal;
      corners.push(this.centreOf(start));
      const furthest = cells.findLastIndex((cell, to) => to <= from + 1 || isShortCut(start, cell));
      from = Math.max(from + 1, furthest);
    }
    return corners;
  }
}
