import { storageLocationName } from '../../narration/cluster.ts';
import type { NodeId } from '../../sim/data/identifiers.ts';
import type { EvidencePlace } from '../../sim/protocol/monitor.ts';
import type { RowChip } from '../chips/cells.ts';
import { CHIP_DIMENSIONS, CHIP_TRAY_HEIGHT } from '../chips/chip-geometry.ts';
import { chipRowsOf } from '../chips/rows.ts';
import { cardSizeOf } from '../layout/client-placement.ts';
import { boxAt } from '../layout/free-space.ts';
import {
  type Box,
  boundsOf,
  boxAround,
  boxesOverlap,
  distanceToBox,
  growBox,
  ORIGIN,
} from '../layout/geometry.ts';
import type { StageLayout } from '../layout/layout.ts';
import { rowTopOf } from '../layout/row-slots.ts';
import type { StageViewModel } from '../stage-view.ts';

/** The outline around a disc, a card or some chips that are evidence of a violation. */
export interface EvidenceOutline {
  readonly node: NodeId;
  readonly kind: 'disc' | 'card' | 'chip';
  readonly box: Box;
  /**
   * The boxes of the row's other chips. The pointer from the violation's label avoids them, since it would seem to
   * strike them out.
   */
  readonly others?: readonly Box[];
}

/** More frames than this would no longer single anything out, so only the newest are drawn. */
const MAX_FRAMES = 6;
const CHIP_MARGIN = 3;
const CARD_MARGIN = 2;
const RING_MARGIN = 5;

const frameOf = (
  { node, place }: EvidencePlace,
  view: StageViewModel,
  layout: StageLayout,
  comparesLogs: boolean,
): EvidenceOutline | null => {
  const point = layout.points.get(node);
  if (!point || distanceToBox(point, boxAt(ORIGIN, layout.size)) > 0) return null;
  const client = layout.clients.get(node);
  if (client) {
    const { height, width } = cardSizeOf(client);
    return {
      node,
      kind: 'card',
      box: growBox(boxAround(point, width / 2, height / 2), CARD_MARGIN),
    };
  }
  const row = chipRowsOf(view, layout).get(node);
  const all = row?.chips.filter(({ isDisplaced }) => !isDisplaced) ?? [];
  const own = all.filter(
    (chip) => place && storageLocationName(chip.place) === storageLocationName(place),
  );
  const last = own.at(-1);
  if (row === undefined || last === undefined) {
    const reach = layout.metrics.radius + RING_MARGIN;
    return { node, kind: 'disc', box: boxAround(point, reach, reach) };
  }
  // When logs are compared, a no-op's frame also takes in the next entry, because the no-op's chip is only a sliver.
  // With a single log, that entry would seem to be the lost one.
  const next = comparesLogs && last.copy?.isNoOp ? all[all.indexOf(last) + 1] : undefined;
  const chips = next?.copy ? [...own, next] : own;
  const y = point.y + rowTopOf(layout, node) + CHIP_TRAY_HEIGHT / 2;
  const boxOf = ({ width, x }: RowChip): Box =>
    boxAround({ x: point.x + row.x + x, y }, width / 2, CHIP_DIMENSIONS.height / 2);
  const others = all.filter((chip) => chip.copy && !chips.includes(chip)).map(boxOf);
  return { node, kind: 'chip', box: growBox(boundsOf(chips.map(boxOf)), CHIP_MARGIN), others };
};

/** Adds a frame to a list, merging it with any frames of the same node and kind that it overlaps. */
const withFrame = (
  frames: readonly EvidenceOutline[],
  frame: EvidenceOutline,
): readonly EvidenceOutline[] => {
  const touches = ({ box, kind, node }: EvidenceOutline): boolean =>
    node === frame.node && kind === frame.kind && boxesOverlap(box, frame.box);
  const box = boundsOf([frame, ...frames.filter(touches)].map((each) => each.box));
  return [...frames.filter((each) => !touches(each)), { ...frame, box }];
};

/**
 * Returns the frames around a violation's evidence, the newest last. If a chip in the evidence is not drawn, its
 * server's disc is framed instead.
 */
export const evidenceOutlinesOf = (
  evidence: readonly EvidencePlace[],
  view: StageViewModel,
  layout: StageLayout,
): readonly EvidenceOutline[] =>
  evidence
    .slice(-MAX_FRAMES)
    .flatMap(
      (each) => frameOf(each, view, layout, evidence.filter(({ place }) => place).length > 1) ?? [],
    )
    .reduce(withFrame, []);
