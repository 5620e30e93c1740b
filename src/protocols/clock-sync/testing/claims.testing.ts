import { ms, seconds } from '../../../kit/internal.ts';
import type { ClaimChecks, ShownClaim } from '../../testing/claim-checks.ts';
import { haveReceived, haveSent } from '../../testing/message-checks.ts';
import type { Server } from '../algorithm/state.ts';
import { TrueClocks } from '../properties/true-clocks.ts';

type Claim = ShownClaim<Server>;

const statesTrueSkew = ({ run, running, text, toldAtMicros }: Claim): boolean => {
  const reached = /has reached (\S+) ms/.exec(text);
  const atMicros = reached ? toldAtMicros : run.nowMicros;
  const clocks = new TrueClocks();
  for (const record of run.records.between(0, run.eventCount))
    if (record.atMicros <= atMicros) clocks.observe(record);
  const errors = clocks
    .readAll(atMicros)
    .filter(({ id }) => running.includes(id))
    .map(({ errorMicros }) => errorMicros / 1000);
  const skewMillis = Math.max(...errors) - Math.min(...errors);
  const bound = /2D = (\S+) ms/.exec(text);
  return bound
    ? skewMillis <= Number(bound[1])
    : Math.abs(skewMillis - Number((reached ?? /up to (\S+) ms/.exec(text))?.[1])) < 0.1;
};
const hasCorrected = ({ each, value }: Claim): boolean =>
  each(({ clock, skewMicros }) => (clock.offsetMicros - skewMicros) / Number(value) > 0);

export const checks: ClaimChecks<Server> = {
  stops: {
    poll: haveSent('poll'),
    sample: haveReceived('time'),
    'too-slow': haveReceived('time'),
    filtered: ({ each }) => each(({ samples }) => samples.length > 0),
    average: haveSent('adjust', 'set'),
    step: ({ each }) => each(({ clock }) => clock.slewMicros === 0),
    slew: ({ each, text }) =>
      each(({ clock }) => Math.sign(clock.slewMicros) === (text.includes('slow') ? -1 : 1)),
  },
  endings: {
    polling: statesTrueSkew,
    'missed-polls': (claim) =>
      statesTrueSkew(claim) && claim.each(({ silentIntervals }) => silentIntervals > 2),
    drifting: (claim) =>
      statesTrueSkew(claim) &&
      claim.each(
        ({ clock }, id) => claim.later(id, seconds(1)).clock.offsetMicros === clock.offsetMicros,
      ),
    step: hasCorrected,
    slew: ({ each, run, state }) =>
      each(
        ({ clock }, id) =>
          Math.abs(
            run.world.node(id).localMicros +
              clock.offsetMicros -
              // Berkeley corrects the master's clock too.
              run.world.node('n1').localMicros -
              state('n1').clock.offsetMicros,
          ) < ms(20),
      ),
  },
};
