import {
  currentDialStrengthOf,
  dialStrengthsOf,
  type NetworkFaultDial,
  nameDialLinks,
  SEEDS_PER_DIAL_STRENGTH,
} from '../../../narration/dial.ts';
import { useSession } from '../../../session/store.ts';
import { DialSliderTrack } from './DialSliderTrack.tsx';
import styles from './NetworkDial.module.css';
import { useDialResultBand } from './use-dial-result-band.ts';

const ignore = (): void => {};

/**
 * A non-interactive network dial (the slider for message loss or delay) for print, showing the run of the session in
 * context.
 */
export const PrintedDial = ({ dial }: { readonly dial: NetworkFaultDial }) => {
  const band = useDialResultBand(dial);
  const run = useSession((state) => state.run);
  const value = useSession((state) => (state.run ? currentDialStrengthOf(state.run, dial) : 0));
  if (run === null) return null;
  const snapPoint = dialStrengthsOf(run.scenario, dial.axis).findLastIndex((each) => each <= value);
  return (
    <div className={styles['still']} data-loading={band.isWhole ? undefined : true} inert>
      <p>
        <b>
          {dial.axis === 'loss' ? 'Loss' : 'Delay'} on {nameDialLinks(dial)}
        </b>
        {band.zones.length > 0 && ` · A sample: ${SEEDS_PER_DIAL_STRENGTH} runs at each step`}
      </p>
      <DialSliderTrack
        {...{ band, dial, snapPoint, run, value }}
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
