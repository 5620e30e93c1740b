import { formatList } from '../../kit/presentation/words.ts';
import { formatRegion } from '../../sim/scenario/regions.ts';
import { QUORUM_COUNT_LINE_SIZE } from '../layout/count-lines.ts';
import { type Box, boundsOf, moveBox } from '../layout/geometry.ts';
import type { ZoneLabel } from '../partitions/zone-labels.ts';
import { labelSideHeadings, type SideHeadingBox, STATUS_HEIGHT } from '../sides/headings.ts';
import type { SideStatus } from '../stage-view.ts';
import type { ShownRegion } from './shown-region.ts';

const INSET = 12;
/** The fraction of a line's width that a side's status gets when it shares the line with a quorum's count. */
const STATUS_SHARE = 0.48;

const boundsOfRegions = (regions: readonly ShownRegion[]): Box =>
  boundsOf(regions.map(({ box }) => box));

/**
 * Reserves the lines above and below the regions' boxes for each side's status and quorum count. Two regions get half
 * of each line. Otherwise each side of a partition gets a whole line.
 */
export const reserveRegionHeadings = (
  regions: readonly ShownRegion[],
  sideCount: number,
): readonly SideHeadingBox[] => {
  const all = boundsOfRegions(regions);
  const lineAt = (isAbove: boolean, { left, right }: Box, height: number): Box => {
    const bottom = isAbove ? all.top - 3 : all.bottom + STATUS_HEIGHT + 1;
    return { left: left + INSET, right: right - INSET / 2, top: bottom - height, bottom };
  };
  const cutOff = regions.filter(({ isCutOff, side }) => isCutOff && side >= 0);
  const { bottom, top } = boundsOfRegions(cutOff);
  const isCutOffAbove = top < all.top + 1 && bottom < all.bottom - 1;
  return Array.from({ length: sideCount }, (_, side): SideHeadingBox => {
    const own = sideCount > 1 ? regions.filter((region) => region.side === side) : regions;
    const area = boundsOfRegions(own);
    if (cutOff.length === 0)
      return {
        status: lineAt(false, area, STATUS_HEIGHT),
        counts: [lineAt(true, area, QUORUM_COUNT_LINE_SIZE.height)],
      };
    const isAbove = (side === cutOff[0]?.side) === isCutOffAbove;
    // The status goes next to a box of its own side, and the count takes the rest of the line.
    const nearest = own.filter(({ box }) =>
      isAbove ? box.top < all.top + 1 : box.bottom > all.bottom - 1,
    );
    const beside = nearest.length > 0 ? nearest : own;
    const { left } = boundsOfRegions(beside);
    const isRight = beside.every(({ flank }) => flank > 0);
    const first = isRight ? all.left : left;
    const joint = isRight ? left : first + STATUS_SHARE * (all.right - first);
    const [start, end] = [
      { ...all, left: first, right: joint },
      { ...all, left: joint },
    ];
    return {
      status: lineAt(isAbove, isRight ? end : start, STATUS_HEIGHT),
      counts: [lineAt(isAbove, isRight ? start : end, QUORUM_COUNT_LINE_SIZE.height)],
    };
  });
};

/**
 * Returns the label with each side's status. If the cut-off boxes touch neither the upper nor the lower line, each
 * label also names its regions. A healthy cluster gets no label.
 */
export const labelRegionBoxes = (
  regions: readonly ShownRegion[],
  headings: readonly SideHeadingBox[],
  sideStatuses: readonly SideStatus[],
): readonly ZoneLabel[] => {
  if (sideStatuses.length === 1 && sideStatuses[0]?.able === true) return [];
  const all = boundsOfRegions(regions);
  // Centre the whole cluster's status. Below one box, it would seem to be that region's.
  if (sideStatuses.length === 1)
    return labelSideHeadings(headings, sideStatuses).map(({ box, ...label }) => ({
      ...label,
      box: moveBox(box, { x: (all.right - box.right - INSET) / 2, y: 0 }),
    }));
  const cutOff = regions.filter(({ isCutOff, side }) => isCutOff && side >= 0);
  const { bottom, top } = boundsOfRegions(cutOff);
  if (cutOff.length === 0 || top < all.top + 1 || bottom > all.bottom - 1)
    return labelSideHeadings(headings, sideStatuses);
  const named = sideStatuses.map((sideStatus, side) => {
    const names =
      side === cutOff[0]?.side
        ? formatList(cutOff.map(({ name }) => formatRegion(name)))
        : 'Others';
    return {
      ...sideStatus,
      brief: `${names}, ${sideStatus.brief}`,
      sentence: `${names}, ${sideStatus.sentence}`,
    };
  });
  return labelSideHeadings(headings, named);
};
