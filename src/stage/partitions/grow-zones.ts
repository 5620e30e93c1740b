import { type Box, distance, growBox, type Point, type Size } from '../layout/geometry.ts';
import type { PartitionZones } from './boundaries.ts';
import { GRID_CELL_SIZE, StageCellGrid } from './grid.ts';
import { zonesFromGridCells } from './trace-zones.ts';

/** A node and its side of a partition. */
export interface NodeWithSide {
  readonly group: number;
  readonly point: Point;
  /** The node's disc or card, which always lies in its side's zone (that side's area of the stage). */
  readonly body: Box;
  /** The node's bounding box with its labels, which lies in its side's zone unless another zone has to pass through. */
  readonly box: Box;
  /**
   * The boxes that a straight boundary must avoid, if they are known more precisely than `box`, as for a server with a
   * row slot.
   */
  readonly core?: readonly Box[];
}

const UNCLAIMED = -1;

/** The least distance between cells that different sides claim. `GOOD_GAP` is the preferred distance. */
const MIN_GAP = 2 * GRID_CELL_SIZE;
const GOOD_GAP = 4 * GRID_CELL_SIZE;

/** The cost, in cells of detour, of a cell that is close to another side or under another side's label. */
const TIGHT_WEIGHT = 5;
/**
 * The cost, in cells of detour, of a cell where another side usually has text, and how far such text reaches from its
 * disc.
 */
const WORDS = { weight: 100, reach: 150 };

/** With more nodes than this, their links are not drawn one by one and need no room. */
const MAX_LINKED = 16;

/**
 * The extra boundary length that is worth accepting to keep one link straight. `PIECE_WORTH` is the same for keeping a
 * zone in one piece.
 */
const LINK_WORTH = 120;
const PIECE_WORTH = 10_000;

type Weights = (cell: number) => number;

/** The grid cells that each side of a partition must own. The unclaimed cells later go to the nearest side. */
class Claims {
  readonly owners: Int32Array;
  /** The side whose label covers each cell. */
  readonly labels: Int32Array;
  /** The number of links that could not be kept straight, because another side was in the way. */
  blockedLinks = 0;
  /** For each cell, the side whose text usually covers it. */
  readonly #words: Int32Array;
  readonly #grid: StageCellGrid;
  readonly #sites: readonly NodeWithSide[];

  constructor(grid: StageCellGrid, sites: readonly NodeWithSide[]) {
    this.#grid = grid;
    this.#sites = sites;
    this.owners = new Int32Array(grid.count).fill(UNCLAIMED);
    this.labels = this.owners.slice();
    this.#words = this.owners.slice();
    // A margin, where there is room for one, keeps the boundary's rounded corners off the labels.
    for (const { group, box } of sites)
      for (const cell of grid.cellsIn(growBox(box, GRID_CELL_SIZE))) this.labels[cell] = group;
    for (const { group, box, body } of sites) {
      const left = Math.max(box.left, body.left - WORDS.reach);
      const right = Math.min(box.right, body.right + WORDS.reach);
      for (const cell of grid.cellsIn({ ...box, left, right })) this.#words[cell] = group;
      for (const cell of grid.cellsIn(box)) this.labels[cell] = group;
      this.#claim(grid.cellsIn(body), group);
    }
  }

  #claim(cells: readonly number[], group: number): void {
    for (const cell of cells) this.owners[cell] = group;
  }

  /** Lists the claimed cells, except those of the side `exceptGroup`. */
  listCells(exceptGroup = UNCLAIMED): readonly number[] {
    const { owners } = this;
    const cells: number[] = [];
    for (let cell = 0; cell < owners.length; cell++)
      if (owners[cell] !== UNCLAIMED && owners[cell] !== exceptGroup) cells.push(cell);
    return cells;
  }

  /**
   * Returns a function that gives the cost of a cell to one side. The function is valid until another side claims more
   * cells.
   */
  weightsFor(group: number): Weights {
    const distances = this.#grid.distancesFrom(this.listCells(group), GOOD_GAP);
    return (cell) => {
      if (this.owners[cell] === group) return 1;
      const gap = distances[cell] ?? 0;
      if (gap < MIN_GAP) return Number.POSITIVE_INFINITY;
      if (this.#words[cell] !== UNCLAIMED && this.#words[cell] !== group) return WORDS.weight;
      const label = this.labels[cell];
      return gap < GOOD_GAP || (label !== UNCLAIMED && label !== group) ? TIGHT_WEIGHT : 1;
    };
  }

  /** Claims a tree of cells that joins a side's nodes, or as many of them as the other sides leave reachable. */
  joinNodes(group: number, weightOf: Weights): void {
    const grid = this.#grid;
    const own = this.#sites.filter((site) => site.group === group);
    const waiting = new Set(own.map(({ point }) => grid.cellAt(point)));
    const tree = [...waiting].slice(0, 1);
    for (;;) {
      for (const cell of tree) waiting.delete(cell);
      const path = waiting.size > 0 && grid.findPath(tree, (cell) => waiting.has(cell), weightOf);
      if (!path) break;
      tree.push(...grid.cellsAlong(path));
    }
    this.#claim(tree, group);
  }

  /** Claims the straight lines between a side's nodes that keep clear of the other sides. */
  claimLinks(group: number, weightOf: Weights): void {
    const own = this.#sites.filter((site) => site.group === group);
    own.forEach((one, index) => {
      for (const other of own.slice(index + 1)) {
        const cells = this.#grid.cellsAlong([one.point, other.point]);
        if (cells.every((cell) => weightOf(cell) === 1)) this.#claim(cells, group);
        else this.blockedLinks++;
      }
    });
  }
}

const lengthOf = (line: readonly Point[]): number =>
  line.reduce((sum, point, index) => sum + distance(line[index - 1] ?? point, point), 0);

/**
 * Divides the stage so that each side's zone is one piece that holds its nodes and as many of its
 * straight links as possible. Whichever side claims first has the simpler zone, so several orders are tried.
 */
export const growZones = (
  sites: readonly NodeWithSide[],
  size: Size,
  cellSide = GRID_CELL_SIZE,
): PartitionZones => {
  const grid = new StageCellGrid(size, cellSide);
  const groups = [...new Set(sites.map(({ group }) => group))];
  // A side with only one node needs no path to join its nodes.
  const joined = groups.filter((group) => sites.filter((site) => site.group === group).length > 1);
  const attempt = (order: readonly number[], linksFirst: boolean) => {
    const claims = new Claims(grid, sites);
    for (const group of order) {
      const weightOf = claims.weightsFor(group);
      claims.joinNodes(group, weightOf);
      if (linksFirst && sites.length <= MAX_LINKED) claims.claimLinks(group, weightOf);
    }
    if (!linksFirst) for (const group of order) claims.claimLinks(group, claims.weightsFor(group));
    const { owners, labels } = claims;
    const { origins, distances } = grid.grow(
      claims.listCells(),
      (cell, source) => labels[cell] === owners[source],
    );
    const zones = zonesFromGridCells(
      grid,
      origins.map((source) => owners[source] ?? 0),
      (point) => distances[grid.cellAt(point)] ?? 0,
    );
    const extraPieces = Math.max(0, zones.boundaries.length - (groups.length - 1));
    const length = zones.boundaries.reduce((sum, { line }) => sum + lengthOf(line), 0);
    const cost = length + claims.blockedLinks * LINK_WORTH + extraPieces * PIECE_WORTH;
    return { zones, cost, isWhole: extraPieces === 0 };
  };
  if (joined.length < 2) return attempt(joined, true).zones;
  const bestOf = (linksFirst: boolean) => {
    const [one, other] = [attempt(joined, linksFirst), attempt(joined.toReversed(), linksFirst)];
    return other.cost < one.cost ? other : one;
  };
  const usual = bestOf(true);
  if (usual.isWhole || sites.length > MAX_LINKED) return usual.zones;
  const winding = bestOf(false);
  return (winding.cost < usual.cost ? winding : usual).zones;
};
