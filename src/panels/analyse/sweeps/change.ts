import { type SweepView, sweepHash } from '../../../compare/sweeps/sweep-address.ts';
import { replaceAddress } from '../../../session/routing/browser-history.ts';
import { goTo } from '../../../session/routing/opening.ts';
import { pageSession } from '../../../session/store.ts';
import type { Drawn, Sweep } from '../../../sim/protocol/sweep.ts';

/** Shows a changed sweep in a new browser history entry, so that Back undoes the change. */
export const changeSweep = (shown: SweepView, changes: Partial<Sweep>): void => {
  goTo(sweepHash({ ...shown, sweep: { ...shown.sweep, ...changes } }));
};

/** Changes the chart without adding a browser history entry. */
export const changeChart = ({ sweep, ...rest }: SweepView, changes: Drawn): void => {
  const shown = {
    ...rest,
    sweep: { ...sweep, drawn: { ...sweep.drawn, ...changes } },
  };
  replaceAddress(sweepHash(shown));
  pageSession.navigate({ kind: 'sweep', sweep: shown });
};
