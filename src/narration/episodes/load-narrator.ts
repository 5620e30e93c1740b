import type { Protocol } from '../../sim/protocol/protocol.ts';
import type { Run } from '../../sim/run/run.ts';
import type { NarrationStop } from '../model/stop.ts';
import { cachedNarrator, type Narrator, wholeScriptEpisodeSources } from '../stops/narrator.ts';

/**
 * Loads a protocol's narrator, which computes its captions. Unlike `loadNarrator`, it skips the code that narrates scripts
 * for changed algorithms, which imports every checker.
 */
export const loadBasicNarrator = (protocol: Protocol): Promise<Narrator> =>
  cachedNarrator(protocol, async () =>
    (await import('./create-narrator.ts')).createNarrator(protocol),
  );

/** Loads what is needed to step through a protocol's runs by phase. */
export const loadNarrator = async (protocol: Protocol): Promise<Narrator> => {
  const [narrator, code] = await Promise.all([
    loadBasicNarrator(protocol),
    wholeScriptEpisodeSources.entries.has(protocol) ? null : import('./account.ts'),
  ]);
  if (code !== null && !wholeScriptEpisodeSources.entries.has(protocol))
    wholeScriptEpisodeSources.entries.set(
      protocol,
      code.createWholeScriptEpisodeSource(narrator.phases),
    );
  return narrator;
};

/**
 * Returns the ending (the final stop) that follows the last action so far, even in a story. It may lie after the end of
 * the run.
 */
export const endingOfLastAction = async (run: Run): Promise<NarrationStop | undefined> => {
  const action = run.interventions.findLast(({ index }) => index < run.eventCount);
  const { episodeFrom } = await loadNarrator(run.protocol);
  return episodeFrom(run, action ? action.index + 1 : run.firstEventCount).stops.at(-1);
};
