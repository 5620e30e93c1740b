import type { ReactNode } from 'react';
import { type Dial, nameLinks, SEEDS, strengthOf, strengthsOf } from '../../../narration/dial.ts';
import { useSession } from '../../../session/store.ts';
import type { Run } from '../../../sim/run/run.ts';
import { DialTrack } from './DialTrack.tsx';
import styles from './NetworkDial.module.css';
import { type Band, useZones } from './use-zones.ts';

const ignore = (): void => {};

const Track = ({
  band,
  dial,
  run,
}: {
  readonly band: Band;
  readonly dial: Dial;
  readonly run: Run;
}) => {
  const value = strengthOf(run, dial);
  const notch = strengthsOf(run.scenario, dial.axis).findLastIndex((each) => each <= value);
  return (
    <div className={styles['still']} data-loading={band.isWhole ? undefined : true} inert>
      <p>
        <b>
          {dial.axis === 'loss' ? 'Loss' : 'Delay'} on {nameLinks(dial)}
        </b>
        {band.zones.length > 0 && ` · A sample: ${SEEDS} runs at each step`}
      </p>
      <DialTrack
        {...{ band, dial, notch, run, value }}
        zone={undefined}
        isBrief={false}
        takesFocus={false}
        onMove={ignore}
        onRelease={ignore}
        onDone={ignore}
      />
    </div>
  );
};

interface StillDialProps {
  readonly dial: Dial;
  /** Draws several moments of the run, each with its dial. By default, the dial is drawn once. */
  readonly children?: (dialAt: (run: Run) => ReactNode) => ReactNode;
}

/** The dial of the surrounding session on paper. Its band is sampled once, however often it is drawn. */
export const StillDial = ({ children, dial }: StillDialProps) => {
  const band = useZones(dial);
  const own = useSession(({ run }) => run);
  const dialAt = (run: Run): ReactNode => <Track {...{ band, dial, run }} />;
  return children ? children(dialAt) : own && dialAt(own);
};
