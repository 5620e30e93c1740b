import { SNAPSHOT } from '../../kit/copies/holdings.ts';
import { isLargeCluster } from '../../session/view/cluster-summary.ts';
import {
  columnDistinguishesServers,
  copiesAtLocation,
  storageLocationName,
} from '../../session/view/columns.ts';
import type { Copy, Holdings } from '../../sim/protocol/copies.ts';
import {
  CHIP_DIMENSIONS,
  CHIP_TRAY_HEIGHT,
  HIDDEN_SLOTS_MARK_WIDTH,
  MAX_ROW_WIDTH,
} from '../chips/chip-geometry.ts';
import { type ChipRowLayout, chipRowsOf } from '../chips/rows.ts';
import { boxAround, boxesOverlap, distanceToBox, isBoxInside } from '../layout/geometry.ts';
import type { StageLayout } from '../layout/layout.ts';
import { rowTopOf } from '../layout/row-slots.ts';
import type { StageViewModel } from '../stage-view.ts';

const idsOf = (copies: readonly Copy[]): string =>
  copies
    .map(({ id }) => id)
    .sort()
    .join();

/** In a large cluster, lists the servers that share a tint although they differ in the value shown, and a difference that no tint shows. */
const tintFaults = ({
  labels,
  summary: { columns, servers },
}: StageViewModel): readonly string[] => {
  const tintOf = (id: string): string => `${labels.get(id)?.tint}`;
  const shown = columns.find(({ cells }) => [...cells.values()].some(({ content }) => content));
  const isUniform = new Set(servers.map(({ id }) => tintOf(id))).size === 1;
  return columns
    .filter(
      (column) => (isUniform || column === shown) && columnDistinguishesServers(column, tintOf),
    )
    .map(({ place }) => `servers with one tint differ at ${storageLocationName(place)}`);
};

/** Returns how many of a server's copies its row neither draws nor counts, reading its logs entry by entry. */
const uncountedCopies = (
  { copies, logs = [] }: Holdings,
  { chips, stub }: ChipRowLayout,
): number => {
  const entries = logs.flatMap(({ copyAt, length }) =>
    Array.from({ length }, (_, index) => copyAt(index + 1) ?? []).flat(),
  );
  const [inLogs, drawn] = [entries, chips].map(
    (all) => new Set(all.map(({ place }) => storageLocationName(place))),
  );
  const hidden = [
    ...entries,
    ...copies.filter(({ place }) => !inLogs?.has(storageLocationName(place))),
  ].filter(({ isVariable, place }) => !isVariable && !drawn?.has(storageLocationName(place)));
  const isOpening = entries.length === 1 && hidden[0]?.isNoOp && stub === null;
  return hidden.length - (isOpening ? 1 : 0) - (stub?.count ?? 0);
};

/** Returns whether a row has a hole between its marks. */
const isBroken = ({ chips, gapXs, stub }: ChipRowLayout): boolean =>
  [
    ...chips.filter(({ isDisplaced }) => !isDisplaced),
    ...(stub ? [stub] : []),
    ...gapXs.map((x) => ({ x, width: HIDDEN_SLOTS_MARK_WIDTH })),
  ]
    .sort((a, b) => a.x - b.x)
    .some(({ x, width }, index, all) => {
      const next = all[index + 1];
      return (
        next !== undefined && next.x - x - (next.width + width) / 2 > CHIP_DIMENSIONS.gap + 0.5
      );
    });

/** Lists the chips that a server does not hold, the servers whose data is not drawn, and the differences that do not show. */
export const listChipDataErrors = (
  view: StageViewModel,
  layout: StageLayout,
): readonly string[] => {
  const rows = chipRowsOf(view, layout);
  const { servers } = view.summary;
  const lookOf = (id: string): string => {
    const { chips = [], stub } = rows.get(id) ?? {};
    return JSON.stringify([
      chips.map(({ text, copy, isDiscarded }) => [text, copy?.colour, isDiscarded]),
      stub?.text,
    ]);
  };
  const isLarge = isLargeCluster(servers.length);
  const rowFaults = servers.flatMap(({ id, holdings }) => {
    const chips = rows
      .get(id)
      ?.chips.filter(({ isDiscarded, omitted }) => !isDiscarded && !omitted);
    if (chips === undefined) return [];
    const wrong = chips.filter(({ copy, place }) => {
      const held = copiesAtLocation(holdings, place) ?? [];
      return copy
        ? !held.some((it) => it.label === copy.label && it.state === copy.state)
        : held.length > 0;
    });
    const twin =
      isLarge || rows.get(id)?.hiddenDifference
        ? undefined
        : servers.find((other) => other.id !== id && lookOf(other.id) === lookOf(id));
    const hidden = holdings.copies.find(({ place, isVariable }) => {
      const theirs = twin && !isVariable && copiesAtLocation(twin.holdings, place);
      if (!theirs) return false;
      const both = [idsOf(theirs), idsOf(copiesAtLocation(holdings, place) ?? [])];
      return !both.includes(SNAPSHOT) && both[0] !== both[1];
    });
    const row = rows.get(id);
    const uncounted = row && !isLarge ? uncountedCopies(holdings, row) : 0;
    return [
      ...(uncounted === 0 ? [] : [`${id}’s count is off by ${uncounted}`]),
      ...(row && isBroken(row) ? [`${id}’s row has a hole`] : []),
      ...(row && row.width > MAX_ROW_WIDTH ? [`${id}’s row is too wide`] : []),
      ...wrong.map(
        ({ place, text }) => `${id} wrongly shows “${text}” at ${storageLocationName(place)}`,
      ),
      ...(holdings.copies.length > 0 && rows.get(id)?.width === 0 ? [`${id} has no row`] : []),
      ...(hidden
        ? [`${id} looks like ${twin?.id} but differs at ${storageLocationName(hidden.place)}`]
        : []),
    ];
  });
  return isLarge ? [...rowFaults, ...tintFaults(view)] : rowFaults;
};

/** Lists the chips that leave the stage, or cover a node or another chip. */
export const listChipOverlaps = (view: StageViewModel, layout: StageLayout): readonly string[] => {
  const { clients, metrics, points, size } = layout;
  const stage = { left: 0, top: 0, right: size.width, bottom: size.height };
  const boxes = [...chipRowsOf(view, layout)].flatMap(([id, row]) => {
    const { x = 0, y = 0 } = points.get(id) ?? {};
    return [...row.chips, ...(row.stub ? [row.stub] : [])].map((chip) => {
      const centre = { x: x + row.x + chip.x, y: y + rowTopOf(layout, id) + CHIP_TRAY_HEIGHT / 2 };
      return {
        name: `“${chip.text}” at ${id}`,
        box: boxAround(centre, chip.width / 2, CHIP_DIMENSIONS.height / 2),
      };
    });
  });
  return boxes.flatMap(({ name, box }, index) =>
    [
      ...(isBoxInside(box, stage) ? [] : ['the edge']),
      ...boxes.slice(0, index).flatMap((other) => (boxesOverlap(box, other.box) ? other.name : [])),
      ...[...points].flatMap(([id, point]) => {
        const client = clients.get(id);
        return (client ? boxesOverlap(box, client.box) : distanceToBox(point, box) < metrics.radius)
          ? id
          : [];
      }),
    ].map((other) => `${name} covers ${other}`),
  );
};
