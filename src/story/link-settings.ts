import type { Degradation, LinkSettings } from '../sim/scenario/intervention.ts';
import { numberText } from './number-text.ts';
import { printRange, printTime, readRange, readTime } from './time-text.ts';
import type { Reader } from './tokens.ts';

const spreads = ['even', 'exponential', 'logNormal', 'pareto'] as const;

/** The syntax of every link setting. */
const words: {
  readonly [Name in keyof LinkSettings]-?: {
    readonly word: string;
    readonly print: (value: NonNullable<LinkSettings[Name]>) => string;
    readonly read: (reader: Reader) => Partial<LinkSettings>;
  };
} = {
  latencyMicros: {
    word: 'latency',
    print: printRange,
    read: (reader) => ({ latencyMicros: readRange(reader) }),
  },
  loss: { word: 'loss', print: numberText, read: (reader) => ({ loss: reader.probability() }) },
  duplication: {
    word: 'duplication',
    print: numberText,
    read: (reader) => ({ duplication: reader.probability() }),
  },
  reordering: {
    word: 'reordering',
    print: numberText,
    read: (reader) => ({ reordering: reader.probability() }),
  },
  spread: {
    word: 'spread',
    print: String,
    read: (reader) => ({
      spread: reader.choice('distribution', spreads, { uniform: 'even' }),
    }),
  },
};
const all = Object.values(words);

/** Formats link settings: `latency 6 ms`, `loss 0.1`. */
export const printLinkSettings = (settings: Partial<LinkSettings>): readonly string[] =>
  Object.entries(words).flatMap(([name, { word, print }]) => {
    const value = settings[name as keyof LinkSettings]; // `words` has the settings' names as its keys.
    // The compiler cannot correlate a printer with its value.
    return value === undefined ? [] : [`${word} ${(print as (value: unknown) => string)(value)}`];
  });

/** Reads one link setting, or returns null if none comes next. */
export const readLinkSetting = (reader: Reader): Partial<LinkSettings> | null => {
  const found = all.find(
    ({ word }) => reader.take(word) || (word === 'latency' && reader.take('delay')),
  );
  if (found === undefined) return null;
  reader.take('=');
  return found.read(reader);
};

/** Reads consecutive link settings. */
export const readLinkSettings = (reader: Reader): Partial<LinkSettings> => {
  let settings: Partial<LinkSettings> = {};
  for (;;) {
    const setting = readLinkSetting(reader);
    if (setting === null) return settings;
    settings = { ...settings, ...setting };
  }
};

/** Formats a lossy or slow network: `loss 0.3 extra-delay 200 ms`. */
export const printDegradation = ({ extraDelayMicros, loss }: Degradation): string =>
  [
    ...(loss === undefined ? [] : [`loss ${numberText(loss)}`]),
    ...(extraDelayMicros === undefined ? [] : [`extra-delay ${printTime(extraDelayMicros)}`]),
  ].join(' ');

/** Reads a loss, an extra delay or both, in either order. */
export const readDegradation = (reader: Reader): Degradation => {
  const readLoss = (): Degradation => (reader.take('loss') ? { loss: reader.probability() } : {});
  const first = readLoss();
  const delay = reader.take('extra-delay') ? { extraDelayMicros: readTime(reader) } : {};
  // The loss comes first, because fingerprints depend on the order of keys.
  const degradation = { ...first, ...readLoss(), ...delay };
  if (Object.keys(degradation).length === 0) reader.fail('"loss 30%" or "extra-delay 200 ms"');
  return degradation;
};
