import { clamp } from '../../sim/data/arithmetic.ts';
import { type Box, distance, interpolate, type Point, type Size } from '../layout/geometry.ts';

/** The approximate side of a cell, in stage units. */
export const GRID_CELL_SIZE = 8;
/** The smaller cell size for a phone, where two sides' labels can be closer together than a usual cell is wide. */
export const PHONE_GRID_CELL_SIZE = 4;

/** A priority queue of cells. Costs are small, so it has one bucket for each whole number. */
type Queue = number[][];

const enqueue = (queue: Queue, cost: number, cell: number): void => {
  queue[cost] ??= [];
  queue[cost].push(cell);
};

/** Calls `enter` for each cell that shares a side with this one and is not closed. */
const enterNeighbours = (
  cell: number,
  columns: number,
  isClosed: Uint8Array,
  enter: (next: number, from: number) => void,
  from: number,
): void => {
  const column = cell % columns;
  if (column > 0 && isClosed[cell - 1] === 0) enter(cell - 1, from);
  if (column < columns - 1 && isClosed[cell + 1] === 0) enter(cell + 1, from);
  if (cell >= columns && isClosed[cell - columns] === 0) enter(cell - columns, from);
  if (cell + columns < isClosed.length && isClosed[cell + columns] === 0)
    enter(cell + columns, from);
};

/** The stage divided into cells, which are numbered row by row. */
export class StageCellGrid {
  readonly columns: number;
  readonly rows: number;
  readonly count: number;
  readonly side: number;
  readonly #size: Size;

  constructor(size: Size, side: number = GRID_CELL_SIZE) {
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

  /** Tests the cells after the first along a segment until one fails. Each shares a side with the one before. */
  #everyCellAlong(from: Point, to: Point, passes: (cell: number) => boolean): boolean {
    const steps = Math.max(1, Math.ceil((2 * distance(from, to)) / this.side));
    let before = this.cellAt(from);
    for (let step = 1; step <= steps; step++) {
      const cell = this.cellAt(interpolate(from, to, step / steps));
      if (cell === before) continue;
      const turn = before + (cell % this.columns) - (before % this.columns);
      if ((turn !== before && turn !== cell && !passes(turn)) || !passes(cell)) return false;
      before = cell;
    }
    return true;
  }

  /** Returns cells along a polyline, each of which shares a side with the one before. */
  cellsAlong(line: readonly Point[]): readonly number[] {
    const cells = line.slice(0, 1).map((start) => this.cellAt(start));
    line.forEach((to, index) => {
      this.#everyCellAlong(line[index - 1] ?? to, to, (cell) => cells.push(cell) > 0);
    });
    return cells;
  }

  /** Visits the cells around the sources, nearest first, as far as `reach`. */
  #flood(
    sources: readonly number[],
    reach: number,
    isFree?: (cell: number, source: number) => boolean,
  ) {
    const { columns, count, side } = this;
    const distances = new Float64Array(count).fill(Number.POSITIVE_INFINITY);
    const origins = new Int32Array(count);
    const isDone = new Uint8Array(count);
    const queue: Queue = [[...sources]];
    for (const cell of sources) {
      distances[cell] = 0;
      origins[cell] = cell;
    }
    let level = 0;
    const enter = (next: number, origin: number): void => {
      const across = (next % columns) - (origin % columns);
      const down = (next - origin - across) / columns;
      const far = isFree?.(next, origin) ? 0 : side * Math.sqrt(across * across + down * down);
      if (far >= (distances[next] ?? 0)) return;
      distances[next] = far;
      origins[next] = origin;
      enqueue(queue, Math.max(level, Math.round(far)), next);
    };
    for (; level < queue.length && level <= reach; level++)
      for (const cell of queue[level] ?? []) {
        if (isDone[cell] === 1) continue;
        isDone[cell] = 1;
        enterNeighbours(cell, columns, isDone, enter, origins[cell] ?? cell);
      }
    return { origins, distances };
  }

  /**
   * Grows the sources until they fill the grid, so that every cell is connected to its source. Returns
   * each cell's source and its distance from it in stage units. `isFree` cells count as no distance.
   */
  grow(
    sources: readonly number[],
    isFree: (cell: number, source: number) => boolean,
  ): { readonly origins: Int32Array; readonly distances: Float64Array } {
    return this.#flood(sources, Number.POSITIVE_INFINITY, isFree);
  }

  /** Returns each cell's distance from the sources in stage units. Beyond `reach`, it may be infinite. */
  distancesFrom(sources: readonly number[], reach: number): Float64Array {
    // A cell within reach can be entered from a neighbour that is just beyond it.
    return this.#flood(sources, reach + this.side).distances;
  }

  /**
   * Searches from the sources, cheapest cells first. A cell costs the same to enter from any neighbour, so the first
   * path that reaches it is the cheapest.
   */
  #search(
    sources: readonly number[],
    isGoal: (cell: number) => boolean,
    weightOf: (cell: number) => number,
  ) {
    const { columns, count } = this;
    const costs = new Int32Array(count);
    const previous = new Int32Array(count).fill(-1);
    const isSeen = new Uint8Array(count);
    const queue: Queue = [[...sources]];
    for (const cell of sources) isSeen[cell] = 1;
    let level = 0;
    const enter = (next: number, cell: number): void => {
      const cost = level + weightOf(next);
      isSeen[next] = 1;
      if (cost === Number.POSITIVE_INFINITY) return;
      costs[next] = cost;
      previous[next] = cell;
      enqueue(queue, cost, next);
    };
    for (; level < queue.length; level++)
      for (const cell of queue[level] ?? []) {
        if (isGoal(cell)) return { costs, previous, goal: cell };
        enterNeighbours(cell, columns, isSeen, enter, cell);
      }
    return { costs, previous, goal: -1 };
  }

  /**
   * Returns the corners of the cheapest path from a source to a goal, or null if there is none. Weights must be
   * integers or infinite.
   */
  findPath(
    sources: readonly number[],
    isGoal: (cell: number) => boolean,
    weightOf: (cell: number) => number,
  ): readonly Point[] | null {
    const { costs, previous, goal } = this.#search(sources, isGoal, weightOf);
    if (goal === -1) return null;
    const cells = [goal];
    for (let cell = previous[goal] ?? -1; cell !== -1; cell = previous[cell] ?? -1)
      cells.unshift(cell);
    const isShortCut = (from: number, to: number): boolean => {
      let spare = (costs[to] ?? 0) - (costs[from] ?? 0);
      return this.#everyCellAlong(this.centreOf(from), this.centreOf(to), (cell) => {
        spare -= weightOf(cell);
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
