import { linkKey } from '../../narration/cluster.ts';
import { useSession } from '../../session/store.ts';
import type { Box } from '../layout/geometry.ts';
import type { StageLayout } from '../layout/layout.ts';
import styles from './FaultyLinks.module.css';
import { listFaultyLinks } from './faulty-links.ts';
import { laneOfFaultyLink, svgPathsOfFaultyLinks } from './faulty-paths.ts';
import { findServersWithFaultyLinks, placeServerLabel } from './faulty-servers.ts';
import { LinkLabel, placeLinkLabel } from './LinkLabel.tsx';

/** If more links than this need their own label, none gets one, because the labels would hide the messages. */
const MAX_LABELS = 6;

interface FaultyLinksProps {
  readonly layout: StageLayout;
  readonly obstacles: readonly Box[];
}

/**
 * Draws each slow or lossy link in amber, with a label for its delay and loss where that covers nothing. If a server's
 * links all have the same fault, they share one label.
 */
export const FaultyLinks = ({ layout, obstacles }: FaultyLinksProps) => {
  useSession(({ revision }) => revision);
  const run = useSession((state) => state.run);
  const faulty = run ? listFaultyLinks(run) : [];
  const servers = findServersWithFaultyLinks(faulty, [...layout.points.keys()]);
  const links = faulty.filter(({ from, to }) => layout.points.has(from) && layout.points.has(to));
  const paths = svgPathsOfFaultyLinks(layout, links);
  const labelled = links.filter(({ amounts, from, to }) =>
    [from, to].every((id) => servers.get(id) !== amounts),
  );
  const taken = [...obstacles];
  return (
    // biome-ignore lint/a11y/noAriaHiddenOnFocusable: nothing in it takes the focus
    <g className={styles['links']} aria-hidden="true">
      {links.map(({ from, isLossy, to }, index) => {
        const key = linkKey(from, to);
        return <path key={key} d={paths[index]} data-faulty-link={key} data-lossy={isLossy} />;
      })}
      {[...servers].map(([id, amounts]) => {
        const box = placeServerLabel(layout, id, amounts, taken);
        if (!box) return null;
        taken.push(box);
        return <LinkLabel key={id} box={box} text={amounts} />;
      })}
      {labelled.length <= MAX_LABELS &&
        labelled.map((link) => {
          const { amounts, from, isBothWays, to } = link;
          const text = isBothWays ? amounts : `${amounts} to ${to}`;
          const box = placeLinkLabel(laneOfFaultyLink(layout, link), text, taken);
          if (!box) return null;
          taken.push(box);
          return <LinkLabel key={linkKey(from, to)} box={box} text={text} />;
        })}
    </g>
  );
};
