import { linkKey } from '../../narration/cluster.ts';
import type { SessionState, ShownViolationMark } from '../../session/state.ts';
import { isLargeCluster } from '../../session/view/cluster-summary.ts';
import type { Run } from '../../sim/run/run.ts';
import { placeReplyTag } from '../clients/place-tag.ts';
import { shownReplyTags, tagUnlessViolationRepeatsIt } from '../clients/shown-tags.ts';
import { textWidth } from '../labels/text-fit.ts';
import { cardSizeOf } from '../layout/client-placement.ts';
import { boxAt } from '../layout/free-space.ts';
import {
  type Box,
  boxAround,
  convexHull,
  moveBox,
  type Segment,
  type Size,
} from '../layout/geometry.ts';
import type { StageLayout } from '../layout/layout.ts';
import { ROLE_LINE_METRICS, roleLabelPoint } from '../layout/row-slots.ts';
import { laneX, laneY, lineBetween } from '../links/lanes.ts';
import { polygonEdgesOf } from '../quorums/outline.ts';
import { shownQuorums } from '../quorums/shown-quorums.ts';
import type { StageViewModel } from '../stage-view.ts';
import { stageViewModelOf } from '../use-stage.ts';
import { evidenceLineBoxes } from './evidence-lines.ts';
import { type EvidenceOutline, evidenceOutlinesOf } from './frames.ts';

/** The shapes among which a violation's label is placed, as plain data. */
export interface ViolationLabelSurroundings {
  readonly size: Size;
  readonly frames: readonly EvidenceOutline[];
  /** The boxes of the servers' discs and clients' cards. */
  readonly bodies: readonly Box[];
  /**
   * The boxes of roles, of the tags on clients' cards and of the symbols on cut links. The layout may reserve no room
   * for these.
   */
  readonly details: readonly Box[];
  /** The cut links within a side, which often explain the violation. */
  readonly cutLinks: readonly Segment[];
  /** Boxes along the lines that join each client with a violating read to the server that answered it. */
  readonly readLines: readonly Box[];
  /** Lines between the members of each drawn quorum, which the label avoids if it can. */
  readonly quorumLines: readonly Segment[];
}

const BREAK_REACH = 14;

const cutLinksOf = ({ cuts, sideStatuses }: StageViewModel, layout: StageLayout) =>
  sideStatuses.flatMap(({ part: { servers } }) =>
    (isLargeCluster(servers.length) ? [] : servers).flatMap((from) =>
      servers
        .filter((to) => cuts.has(linkKey(from, to)))
        .map((to) => {
          const lane = lineBetween(layout, from, to);
          const at = (share: number) => ({ x: laneX(lane, share), y: laneY(lane, share) });
          return { start: at(0), middle: at(0.5), end: at(1) };
        }),
    ),
  );

const roleBoxesOf = ({ labels }: StageViewModel, layout: StageLayout): readonly Box[] =>
  [...labels].flatMap(([id, { role }]) => {
    const point = layout.points.get(id);
    if (!point || !role) return [];
    const width = textWidth(role);
    const { x, y } = roleLabelPoint(layout, id, width);
    const corner = { x: x - width / 2, y: y - ROLE_LINE_METRICS.baseline };
    return moveBox(boxAt(corner, { width, height: ROLE_LINE_METRICS.height }), point);
  });

const tagBoxesOf = (
  run: Run,
  harm: ShownViolationMark,
  view: StageViewModel,
  layout: StageLayout,
): readonly Box[] =>
  [...layout.clients].flatMap(([id, place]) => {
    const request = view.clients.get(id)?.screen?.last;
    const tag =
      request && tagUnlessViolationRepeatsIt(shownReplyTags(run, view).get(request.id), id, harm);
    return tag ? moveBox(placeReplyTag(layout, place, tag).box, place.point) : [];
  });

const quorumLinesOf = (state: SessionState, { points }: StageLayout): readonly Segment[] =>
  shownQuorums(state, false).flatMap(({ members }) => {
    const corners = members.flatMap((id) => points.get(id) ?? []);
    return corners.length > 1 ? polygonEdgesOf(convexHull(corners)) : [];
  });

const bodiesOf = ({ clients, metrics: { radius }, points }: StageLayout): readonly Box[] =>
  [...points].map(([id, point]) => {
    const client = clients.get(id);
    const { height, width } = client
      ? cardSizeOf(client)
      : { height: 2 * radius, width: 2 * radius };
    return boxAround(point, width / 2, height / 2);
  });

/** Returns the shapes that a violation's label must be placed among, or null if the stage shows no violation. */
export const violationLabelSurroundingsOf = (
  state: SessionState,
  layout: StageLayout,
): ViolationLabelSurroundings | null => {
  const { harm, mode, run } = state;
  const view = harm && stageViewModelOf(state);
  if (!harm || !run || !view) return null;
  const cuts = cutLinksOf(view, layout);
  // In By hand mode, keep the label off the links on which messages are waiting, as for cut links.
  const waiting = (run.world.isByHand ? run.world.messages() : [])
    .filter(({ from, to }) => layout.points.has(from) && layout.points.has(to))
    .map(({ from, to }): Segment => {
      const { end, start } = lineBetween(layout, from, to);
      return [start, end];
    });
  return {
    size: layout.size,
    frames: evidenceOutlinesOf(harm.evidence ?? [], view, layout),
    quorumLines: mode === 'paused' ? quorumLinesOf(state, layout) : [],
    readLines: evidenceLineBoxes(harm.reads, layout),
    bodies: bodiesOf(layout),
    details: [
      ...cuts.map(({ middle }) => boxAround(middle, BREAK_REACH, BREAK_REACH)),
      ...(mode === 'paused'
        ? [...roleBoxesOf(view, layout), ...tagBoxesOf(run, harm, view, layout)]
        : []),
    ],
    cutLinks: cuts
      .flatMap(({ end, middle, start }): Segment[] => [
        [start, middle],
        [middle, end],
      ])
      .concat(waiting),
  };
};
