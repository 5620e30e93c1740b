import { type Cuts, linkKey } from '../../narration/cluster.ts';
import { useOwnSession, useSession } from '../../session/store.ts';
import { shownWaitOf, waitColourOf } from '../../session/view/shown-wait.ts';
import { cssColour } from '../../ui/epoch.ts';
import { textWidth } from '../labels/text-fit.ts';
import { type Box, boxAround, boxesOverlap, distanceToBox, type Lane } from '../layout/geometry.ts';
import type { StageLayout } from '../layout/layout.ts';
import { stageViewOf } from '../use-stage.ts';
import { lanePath, laneX, laneY, lineAroundServers } from './lanes.ts';
import styles from './WaitLinks.module.css';
import { waitLinksOf } from './wait-links.ts';

const LABEL_HEIGHT = 20;
/** The fractions of a link at which its label may stand, best first. */
const LABEL_SHARES = [0.5, 0.6, 0.4, 0.7, 0.3, 0.8, 0.2];

/** Returns a place on a link where a label covers nothing, if there is one. */
const placeLabel = (lane: Lane, text: string, taken: readonly Box[]): Box | undefined =>
  LABEL_SHARES.map((share) =>
    boxAround(
      { x: laneX(lane, share), y: laneY(lane, share) },
      textWidth(text) / 2 + 4,
      LABEL_HEIGHT / 2,
    ),
  ).find(
    (box) =>
      [lane.start, lane.end].every((end) => distanceToBox(end, box) > 0) &&
      !taken.some((other) => boxesOverlap(box, other)),
  );

interface WaitLinksProps {
  readonly layout: StageLayout;
  readonly cuts: Cuts;
  readonly obstacles: readonly Box[];
}

/** Emphasises the links of the wait that the side view shows, with the time spent on each. A cut link stays broken. */
export const WaitLinks = ({ cuts, layout, obstacles }: WaitLinksProps) => {
  useSession(({ revision, sideView }) => `${revision} ${sideView}`);
  const state = useOwnSession().store.getState();
  const wait = shownWaitOf(state);
  if (wait === null) return null;
  const links = waitLinksOf(wait)
    .filter(({ ends }) => ends.every((id) => layout.points.has(id)) && !cuts.has(linkKey(...ends)))
    .map((link) => ({
      ...link,
      key: linkKey(...link.ends),
      lane: lineAroundServers(layout, ...link.ends),
    }));
  const taken = [...obstacles];
  return (
    // biome-ignore lint/a11y/noAriaHiddenOnFocusable: nothing in it takes the focus
    <g
      className={styles['links']}
      style={{ color: cssColour(waitColourOf(state, wait), stageViewOf(state)?.palette) }}
      aria-hidden="true"
    >
      {links.map(({ ends, key, lane, time }) => (
        <path
          key={key}
          d={lanePath(lane)}
          data-waited={key}
          data-critical={time !== null}
          data-client={layout.clients.has(ends[0])}
        />
      ))}
      {links.map(({ key, lane, time }) => {
        const box = time && placeLabel(lane, time, taken);
        if (!box) return null;
        taken.push(box);
        return (
          <g key={key}>
            <rect
              x={box.left}
              y={box.top}
              width={box.right - box.left}
              height={LABEL_HEIGHT}
              rx={LABEL_HEIGHT / 2}
            />
            <text x={(box.left + box.right) / 2} y={box.bottom - 5}>
              {time}
            </text>
          </g>
        );
      })}
    </g>
  );
};
