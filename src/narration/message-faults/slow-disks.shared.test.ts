import { expect, it } from 'vitest';
import { regressionSeedsOf } from '../../protocols/testing/every-folder/conformance-of.ts';
import { randomSearch } from '../../protocols/testing/every-folder/random-search.ts';
import type { SharedTests } from '../../protocols/testing/every-folder/shared-runs.ts';
import { sendOperation } from '../../session/actions/commands.ts';
import { openFreePlay } from '../../session/testing/open-free-play.ts';
import { createRandomPicker } from '../../session/testing/walks.ts';
import { isServerId } from '../../sim/data/identifiers.ts';
import { streamKey } from '../../sim/data/random.ts';
import { sentencesOf } from '../../text/prose.ts';
import { copiesWrittenByRequest, isCopyFromRequest, storedCopiesOf } from '../cluster/copies.ts';
import { namedOperationsOf, operationForButton } from '../cluster/named-operations.ts';
import { stateOnDisk } from '../cluster/state-on-disk.ts';
import { headlineOf } from '../endings/headline.ts';
import { requestResultsOf } from '../endings/result-history.ts';
import { loadNarrator } from '../episodes/load-narrator.ts';
import { isRequestLostOrDiscarded } from '../model/result.ts';
import { lastStepOfStop } from '../model/stop.ts';
import { episodeOfLastActionAt } from '../stops/narrator.ts';

const LONGEST_WRITE_MICROS = 2_000_000;
const STORED = '(logs?|stores?|saves?|records?|repl(y|ies)|votes?|accepts?|promises?)\\b';

/** Lists the servers whose step is not on disk at a moment, from the events that follow it. */
const listWriters = (run, { notes }, atMicros) => {
  const world = run.fork(notes[0].record.index);
  const late = new Set();
  world.prolong(atMicros + 2 * LONGEST_WRITE_MICROS);
  world.recordTo(({ atMicros: doneMicros, cause, kind, node }) => {
    const step = notes.find(({ record }) => record.index === cause);
    if (kind === 'diskDone' && step && doneMicros > Math.max(atMicros, step.atMicros + 10_000))
      late.add(node);
  });
  world.advanceTo(atMicros + LONGEST_WRITE_MICROS);
  return [...late];
};

const checkStep = (run, stop) => {
  const { atMicros, phase, text } = lastStepOfStop(stop);
  if (!phase) return;
  for (const node of listWriters(run, phase.step, atMicros)) {
    const own = sentencesOf(text, []).filter((each) => !each.includes('writing to disk'));
    expect(text).toContain('writing to disk');
    expect(own.join(' ')).not.toMatch(new RegExp(`${node}((,| and) n\\d+)* ${STORED}`));
  }
};

/** A holder that is writing must already have on its disk any copy that it has in memory. */
const checkHolders = (run, { request, result, text }) => {
  // The holders of a dropped write are those that still serve it.
  if (isRequestLostOrDiscarded(result) || result.needsRetry) return;
  const copies = copiesWrittenByRequest(run.protocol, request.operation);
  const holds = (state) =>
    state !== null &&
    storedCopiesOf(run.protocol, state).copies.some((copy) =>
      isCopyFromRequest({ copies, request }, copy),
    );
  for (const id of result.holders?.running ?? []) {
    const { slowWrites = [], state } = run.world.node(id);
    const isNew = slowWrites.some(({ before }) => !holds(before)) && holds(state);
    if (isNew) expect(holds(stateOnDisk(run, id)), `${id}: ${text}`).toBe(true);
  }
};

export const tests: SharedTests = async (protocol) => {
  const { phases } = await loadNarrator(protocol);
  const [named] = namedOperationsOf(protocol);

  it('lists only its own phases as decisions', () => {
    expect((phases.decisions ?? []).filter((id) => !phases.stops?.[id])).toEqual([]);
  });

  /** Slows some disks and sends a request. Returns the ending, and the request as it stands there. */
  const request = async (seed, micros) => {
    const pick = createRandomPicker(streamKey(seed, protocol.id));
    const { follow, run, session } = await openFreePlay(protocol);
    const servers = run().world.nodeIds.filter(isServerId);
    const slow = pick([servers, [pick(servers)], servers.slice(Math.floor(servers.length / 3))]);
    const latencyMicros = [micros, micros];
    session.interveneAll(
      slow.map((node) => ({ kind: 'setDisk', node, settings: { latencyMicros } })),
    );
    const operation = operationForButton(run(), named, null);
    sendOperation(run(), operation, { client: null, server: null }, 'stage', session);
    const steps = episodeOfLastActionAt(run())?.play?.steps ?? [];
    follow();
    const ending = episodeOfLastActionAt(run()).stops.at(-1);
    const { outcome } = ending.ending.allClaims.findLast((each) => each.request).request;
    return { ending, outcome, run: run(), steps };
  };

  if (named === undefined) return;

  randomSearch(
    'tells nothing as stored before a slow disk has it, and blames the disk for a failure',
    { count: 2, cost: 20, regressions: regressionSeedsOf(protocol, 'slowDisks') },
    async (seeds) => {
      for (const seed of seeds) {
        const micros = seed % 2 === 0 ? 400_000 : LONGEST_WRITE_MICROS;
        const { ending, outcome, run, steps } = await request(seed, micros);
        const { stops } = episodeOfLastActionAt(run);
        for (const stop of [...stops, ...steps.map((each) => each.stop)]) checkStep(run, stop);
        for (const { atMicros } of stops) {
          run.seekTo(atMicros);
          for (const { fate } of requestResultsOf(run, phases).values()) checkHolders(run, fate);
        }
        if (outcome !== 'ok' && (await request(seed, 1_000)).outcome === 'ok')
          expect(headlineOf(ending)).toMatch(/“[^”]+” is .*a disk write on /);
      }
    },
  );
};
