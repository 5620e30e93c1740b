import {
  choiceParameter,
  citing,
  defineParameters,
  defineRules,
  durationParameter,
  formatDuration,
  type Micros,
  ms,
  type ParameterValues,
  type Protocol,
  percentParameter,
} from '../../kit/internal.ts';

export const cite = citing({
  paper:
    'Cristian, Probabilistic Clock Synchronization, 1989; Mills et al., RFC 5905 (NTP), 2010; Gusella and Zatti, The Accuracy of the Clock Synchronization Achieved by TEMPO in Berkeley UNIX 4.3BSD, 1989',
});

export const MAX_SERVERS = 12;
export const LONGEST_RUN_MILLIS = 21_600_000;
export const LONGEST_DELAY_MILLIS = 3_600_000;

export const parameters = defineParameters({
  algorithm: choiceParameter({
    label: 'Algorithm',
    explanation:
      'Cristian’s algorithm and NTP follow the time server n1. In the Berkeley algorithm, n1 averages all clocks.',
    choices: { cristian: 'Cristian', ntp: 'NTP', berkeley: 'Berkeley' },
  }),
  pollInterval: durationParameter({
    label: 'Poll interval',
    explanation: 'The time between two measurements. Clocks drift apart in between.',
    defaultMillis: 400,
    timing: 'interval',
    rangeMillis: [1, LONGEST_RUN_MILLIS],
  }),
  maxDelay: durationParameter({
    label: 'Delay bound',
    explanation:
      'The longest one-way delay that the guarantees assume. Cristian’s and the Berkeley algorithm discard round trips of more than twice this.',
    defaultMillis: 20,
    timing: 'interval',
    rangeMillis: [1, LONGEST_DELAY_MILLIS],
  }),
  minDelay: durationParameter({
    label: 'Minimum delay',
    explanation:
      'The shortest one-way delay that the servers assume. It reduces the error bound of an estimate by that much.',
    defaultMillis: 0,
    timing: 'fixed',
    rangeMillis: [0, LONGEST_DELAY_MILLIS],
  }),
  driftPercent: percentParameter({
    label: 'Clock drift bound (%)',
    explanation:
      'The largest error ρ in any clock’s rate. Real clocks drift about a thousand times less, which would be invisible here.',
    default: 1,
    range: [0, 2],
  }),
  processingTime: durationParameter({
    label: 'NTP processing time',
    explanation: 'How long the NTP server holds a request before it replies: t₃ − t₂.',
    defaultMillis: 2,
    timing: 'fixed',
    rangeMillis: [0, LONGEST_DELAY_MILLIS],
  }),
  outlierLimit: durationParameter({
    label: 'Berkeley outlier limit',
    explanation:
      'The average covers the largest set of clocks that differ from each other by at most this.',
    defaultMillis: 200,
    timing: 'fixed',
    rangeMillis: [1, 86_400_000],
    needs: { algorithm: ['berkeley'] },
  }),
});
export type Parameters = ParameterValues<typeof parameters>;

/** Covers the rounding of four timestamps to whole microseconds. */
const ROUNDING_MICROS = 4;

/** Returns how far two clocks can drift apart while one of them measures this span: 2ρ · span / (1 − ρ). */
export const driftOver = ({ driftPercent }: Parameters, spanMicros: Micros): Micros =>
  driftPercent === 0
    ? 0
    : Math.ceil((2 * driftPercent * Math.abs(spanMicros)) / (100 - driftPercent)) + ROUNDING_MICROS;

/** Returns the longest round trip that a clock can measure under the delay bound. */
export const maxRoundTripOf = (values: Parameters): Micros => {
  const micros = 2 * values.maxDelay + (values.algorithm === 'ntp' ? values.processingTime : 0);
  return micros + driftOver(values, micros);
};

/** Returns the largest error of an estimate: half the network delay, less the minimum delay, plus drift. */
export const errorBoundOf = (
  values: Parameters,
  delayMicros: Micros,
  roundTripMicros: Micros,
): Micros =>
  Math.max(0, Math.ceil(delayMicros / 2) - values.minDelay) + driftOver(values, roundTripMicros);

/** NTP's clock filter forgets a sample after this many poll intervals. */
export const FILTER_INTERVALS = 8;

/** Returns the accuracy bound D: the delay bound plus the drift of two poll intervals, in whole milliseconds. */
export const accuracyOf = (values: Parameters): Micros =>
  ms(Math.ceil((values.maxDelay + driftOver(values, 2 * values.pollInterval)) / 1_000));

/** Rejects contradictory delays, and a poll interval in which a measurement may not finish. */
export const checkParameters: NonNullable<Protocol['checkParameters']> = (given) => {
  const values = given as Parameters; // already checked against `parameters`
  if (values.minDelay > values.maxDelay)
    return {
      what: `The minimum delay (${formatDuration(values.minDelay)}) exceeds the delay bound (${formatDuration(values.maxDelay)}).`,
      remedy: 'Increase maxDelay, or reduce minDelay.',
    };
  const limitMicros = 3 * maxRoundTripOf(values);
  if (values.pollInterval >= limitMicros) return null;
  return {
    what: `The poll interval (${formatDuration(values.pollInterval)}) is shorter than three of the longest round trips (${formatDuration(limitMicros)}), so measurements could overlap.`,
    remedy: 'Increase pollInterval, or reduce maxDelay or processingTime.',
  };
};

/** The rules that a scenario can switch off. */
export const rules = defineRules('clock-sync', cite, {
  'repeat-polls': {
    title: 'Poll periodically',
    section: 'Cristian’s algorithm',
    claim: 'Clocks drift apart after every correction, so the measurement must be repeated.',
  },
  'half-round-trip': {
    title: 'Add half the round trip',
    section: 'Cristian’s algorithm',
    claim:
      'A reading is already old when it arrives. Adding half the round trip minimises the worst-case error.',
  },
  'match-reply': {
    title: 'Match replies to polls',
    section: 'RFC 5905 §8',
    claim:
      'Only the reply to the latest poll counts. An older reply would seem to have had a short round trip.',
  },
  'discard-slow': {
    title: 'Discard slow round trips',
    section: 'Cristian’s algorithm',
    claim:
      'Cristian’s and the Berkeley algorithm ignore a slow reply, because its error can be half of its round trip.',
  },
  'subtract-processing': {
    title: 'Subtract the server’s processing time',
    modes: { algorithm: ['ntp'] },
    section: 'RFC 5905 §8',
    claim:
      'NTP subtracts t₃ − t₂ from the round trip. Otherwise time spent at the server would count as network delay.',
  },
  'clock-filter': {
    title: 'Keep the best recent sample',
    modes: { algorithm: ['ntp'] },
    section: 'RFC 5905 §10',
    claim:
      'NTP ignores a sample if a recent one has a smaller error bound. Otherwise one slow packet would move the clock.',
  },
  slew: {
    title: 'Slew instead of stepping back',
    section: 'Cristian’s algorithm',
    claim:
      'A clock that is ahead runs slowly until it is correct. Setting it back would give later events earlier timestamps.',
  },
  'reject-outliers': {
    title: 'Leave outliers out of the average',
    modes: { algorithm: ['berkeley'] },
    section: 'Berkeley algorithm',
    claim:
      'The master averages only the largest set of clocks that are close to each other. Otherwise one of N clocks that is wrong by X would move all by X/N.',
  },
  'send-adjustments': {
    title: 'Send adjustments, not times',
    modes: { algorithm: ['berkeley'] },
    section: 'Berkeley algorithm',
    claim:
      'The master tells each server how far to move its clock. A time would be out of date by the delay of its message.',
  },
  'adjust-once': {
    title: 'Apply an adjustment once',
    modes: { algorithm: ['berkeley'] },
    section: 'Berkeley algorithm',
    claim:
      'A server ignores an adjustment if it has corrected its clock since the measurement. Otherwise a duplicate would move it twice.',
  },
});
export type RuleId = (typeof rules)[number]['id'];
