import { expect } from 'vitest';
import { listRunStops } from '../../narration/index.ts';
import { lastStepOfStop, type NarrationStop } from '../../narration/model/stop.ts';
import { runToStory } from '../../narration/stops/to-story.ts';
import { encodeLink } from '../../scenario/links/encode-link.ts';
import { decodeLink } from '../../scenario/links/link.ts';
import { parseScenario } from '../../scenario/schema/schema.ts';
import type { Run } from '../../sim/run/run.ts';
import { listLinkFaults, networkFaultOf } from '../network/link-faults.ts';
import { openFreePlay } from './open-free-play.ts';

const lineOf = ({ atMicros, text }: NarrationStop): string => `${atMicros} ${text}`;

/** Checks that Next in a link to a run, and the run's list of stops, give the stops and bad links that its author saw, and that they make a valid story. */
export const checkSharedLinkStops = async (
  run: Run,
  seen: readonly NarrationStop[],
): Promise<void> => {
  const link = encodeLink({ scenario: run.scenario, atMicros: 0, eventCount: null }, []);
  const decoded = link.kind === 'link' ? decodeLink(link.hash) : link;
  if (decoded.kind !== 'scenario') throw new Error(`The link fails: ${JSON.stringify(decoded)}`);
  // The caption of an action grows when another is taken at the same instant.
  const expected = seen.filter((stop, index) => {
    const next = seen[index + 1];
    return (
      next?.atMicros !== stop.atMicros || !(next.text === stop.text || (stop.action && next.action))
    );
  });
  expect(parseScenario(runToStory(run))).toMatchObject({ kind: 'scenario' });
  const read: NarrationStop[] = [];
  const reader = await openFreePlay(
    run.protocol,
    // The author did not see the phases of an experiment's setup.
    (stop) =>
      (read.length > 0 ||
        !lastStepOfStop(stop).phase ||
        (seen[0] && lastStepOfStop(seen[0]).phase)) &&
      read.push(stop),
    // A link without parameters has the protocol's defaults, not those of free play.
    { parameters: {}, ...decoded.scenario },
    Math.max(0, (seen[0]?.atMicros ?? 0) - 1),
  );
  for (let presses = 0; presses <= seen.length && reader.run().nowMicros < run.nowMicros; presses++)
    reader.next();
  expect(read.map(lineOf)).toEqual(expected.map(lineOf));
  for (const faultsOf of [listLinkFaults, networkFaultOf])
    expect(faultsOf(reader.run())).toEqual(faultsOf(run));
  expect(listRunStops(reader.run()).slice(-expected.length).map(lineOf)).toEqual(
    expected.map(lineOf),
  );
};
