import { useStore } from 'zustand';
import { encodeLink } from '../../../scenario/links/encode-link.ts';
import type { ComparisonPlayer } from '../../../session/comparison/player.ts';
import styles from './SideBySide.module.css';

/** Opens one cluster at the step shown. It uses a new tab, so that the comparison keeps its step and actions. */
export const OpenInSimulatorLink = ({
  player,
  side,
}: {
  readonly player: ComparisonPlayer;
  readonly side: number;
}) => {
  const atMicros = useStore(
    player.store,
    ({ index }) => player.steps[index]?.[side]?.atMicros ?? 0,
  );
  const run = player.sides[side]?.session.playback.theRun();
  const link =
    run &&
    encodeLink(
      {
        scenario: run.scenario,
        revision: run.protocol.revision,
        atMicros,
        eventCount: null,
      },
      [],
    );
  if (link?.kind !== 'link') return null;
  return (
    <a className={styles['open']} href={link.hash} target="_blank" rel="noreferrer">
      Open in the simulator
    </a>
  );
};
