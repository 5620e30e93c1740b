import { type CutLinks, linkKey } from '../../narration/cluster.ts';
import { useContextSession, useSession } from '../../session/store.ts';
import { shownWaitOf, waitColourOf } from '../../session/view/shown-wait.ts';
import { cssColour } from '../../ui/epoch.ts';
import type { Box } from '../layout/geometry.ts';
import type { StageLayout } from '../layout/layout.ts';
import { stageViewModelOf } from '../use-stage.ts';
import styles from './CriticalPathLinks.module.css';
import { LinkLabel, placeLinkLabel } from './LinkLabel.tsx';
import { lanePath, lineAroundServers } from './lanes.ts';
import { criticalPathLinksOf } from './wait-links.ts';

interface CriticalPathLinksProps {
  readonly layout: StageLayout;
  readonly cuts: CutLinks;
  readonly obstacles: readonly Box[];
}

/**
 * Emphasises the links on which the request in the side view waited, with the time spent on each. Cut links are left as
 * they are.
 */
export const CriticalPathLinks = ({ cuts, layout, obstacles }: CriticalPathLinksProps) => {
  useSession(({ revision, sideView }) => `${revision} ${sideView}`);
  const state = useContextSession().store.getState();
  const wait = shownWaitOf(state);
  if (wait === null) return null;
  const links = criticalPathLinksOf(wait)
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
      style={{ color: cssColour(waitColourOf(state, wait), stageViewModelOf(state)?.palette) }}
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
        const box = time && placeLinkLabel(lane, time, taken);
        if (!box) return null;
        taken.push(box);
        return <LinkLabel key={key} box={box} text={time} />;
      })}
    </g>
  );
};
