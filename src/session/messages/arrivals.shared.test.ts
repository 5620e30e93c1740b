import { expect, it } from 'vitest';
import { nameFields } from '../../kit/algorithm/fields.ts';
import { loadListing } from '../../kit/algorithm/parse.ts';
import { createEpisodeSource } from '../../narration/episodes/episodes.ts';
import { loadNarrator } from '../../narration/index.ts';
import { isFinished, storiesUnderTest } from '../../protocols/testing/every-folder/selected.ts';
import type { SharedTests } from '../../protocols/testing/every-folder/shared-runs.ts';
import { isServerId } from '../../sim/data/identifiers.ts';
import { messageIdOf } from '../../sim/run/record.ts';
import { Run } from '../../sim/run/run.ts';
import { fieldRows, flattenRecordFields } from '../variables/field-rows.ts';
import { explainMessage } from './explain-message.ts';

const ACTIONS = [
  { kind: 'delay', byMicros: 100_000 },
  { kind: 'duplicate' },
  { kind: 'deliverNow' },
];
const BAD_WORDING = /undefined|NaN|\[object|\.\.| {2}/;
/** Shorter than the delay, so that the lookahead has to be extended. */
const HORIZON_MICROS = 60_000;

export const appliesTo = isFinished;

/** Finds, for each type of message, the earliest that a story delivers. */
const findSamples = (protocol, runs) => {
  const samples = new Map();
  for (const { scenario } of storiesUnderTest(protocol))
    for (const { kind, message: sent } of runs.of(scenario).records) {
      if (kind !== 'deliver' || sent.copy > 0 || sent.arrivesAtMicros === sent.sentAtMicros)
        continue;
      const known = samples.get(sent.message.type);
      if (known === undefined || sent.cause < known.sent.cause)
        samples.set(sent.message.type, { scenario, sent });
    }
  return [...samples.values()];
};

export const tests: SharedTests = (protocol, runs) => {
  it('gives the fields of a message’s record a row each', () => {
    for (const { sent } of findSamples(protocol, runs))
      for (const { items, name } of fieldRows(
        protocol,
        flattenRecordFields(nameFields(sent.message)),
      ))
        expect(items[0].pieces.join(''), name).not.toMatch(/^(?:[a-z]+ [^,([]+, ){2}[a-z]+ /i);
  });

  it('explains every type of message, and stops where one arrives after an action on it', async () => {
    const listing = await loadListing(protocol);
    const { episodeFrom } = createEpisodeSource(
      { ...(await loadNarrator(protocol)).phases, horizonMicros: HORIZON_MICROS },
      [],
    );
    for (const { scenario, sent } of findSamples(protocol, runs))
      for (const action of ACTIONS) {
        const where = `${action.kind} ${sent.message.type} in “${scenario.title}”`;
        const script = scenario.script.filter(({ atMicros }) => atMicros <= sent.sentAtMicros);
        const run = Run.start(
          protocol,
          { ...scenario, script, captions: [], untilMicros: scenario.untilMicros + 1e7 },
          { monitors: false },
        );
        run.advanceTo(sent.sentAtMicros);
        if (run.world.isHolding) run.intervene({ kind: 'release' });
        if (run.world.node(sent.to).status === 'paused')
          run.intervene({ kind: 'resume', node: sent.to });
        run.intervene({ ...action, message: messageIdOf(sent) });
        const { index, touched } = run.interventions.at(-1);
        run.seekToEvent(index + 1);
        const { fields, handler, reaction } = explainMessage(run, listing, touched);
        expect.soft(handler !== undefined, where).toBe(isServerId(sent.to));
        expect.soft(new Set(fields.map(({ name }) => name)).size, where).toBe(fields.length);
        expect
          .soft([reaction, ...fields.map(({ text }) => text)].join(' '), where)
          .not.toMatch(BAD_WORDING);
        const { stops } = episodeFrom(run, index + 1);
        const stop = stops.find(({ arrival }) => arrival?.message === messageIdOf(touched));
        expect
          .soft(stop?.text ?? 'no stop', where)
          .toContain(
            stop?.phase
              ? `reaches ${sent.to}. ${stop.claim.text}`
              : reaction.replace(/^It never/, 'never'),
          );
        const repeated = stops[stops.indexOf(stop) + 1]?.phase?.step.notes.at(-1).record.index;
        if (!stop?.phase) expect.soft(repeated, where).not.toBe(stop?.arrival.event);
        expect.soft(stops.at(-1).atMicros, where).toBeGreaterThan(stop?.atMicros ?? 0);
      }
  });

  it('renames only fields that its messages have', async () => {
    const sent = storiesUnderTest(protocol).flatMap(({ scenario }) =>
      [...runs.of(scenario).records].flatMap((record) => record.sent.map(({ message }) => message)),
    );
    for (const block of await loadListing(protocol)) {
      const own = sent.filter(
        ({ type }) => block.fields && block.triggers.some(({ event }) => event === type),
      );
      const isUsed = ({ name }) =>
        own.some((message) => nameFields(message, block).some((each) => each.name === name));
      if (own.length > 0)
        expect
          .soft(
            block.fields.filter((each) => !isUsed(each)),
            block.heading.text,
          )
          .toEqual([]);
    }
  });
};
