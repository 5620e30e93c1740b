import { expect, it } from 'vitest';
import { judgeRun } from '../../check/run/judge-run.ts';
import { causeOf } from '../../check/run/violation-cause.ts';
import { regressionSeedsOf } from '../../protocols/testing/every-folder/conformance-of.ts';
import { randomSearch } from '../../protocols/testing/every-folder/random-search.ts';
import type { SharedTests } from '../../protocols/testing/every-folder/shared-runs.ts';
import { encodeLink } from '../../scenario/links/encode-link.ts';
import { decodeLink } from '../../scenario/links/link.ts';
import { Draws } from '../../sim/data/draws.ts';
import { seconds } from '../../sim/data/time.ts';
import { Run } from '../../sim/run/run.ts';
import { sendMainRequest } from '../testing/main-request.ts';
import { openByHand, takeRandomMove } from '../testing/moves-by-hand.ts';
import { takeNextByHandMove } from './commands.ts';

const MOVE_COUNT = 30;
const MAX_PRESSES = 150;
const BAD_WORDING = /undefined|NaN|\[object|\.\.| {2}|^$/;

/** Returns the timers that have fired since a time although nobody asked, and no step set them to zero. */
const listUnaskedTimers = (run, sinceMicros) => {
  const records = [...run.records.between(run.events.countUntil(sinceMicros), run.eventCount)];
  return records.some(({ entry }) => entry?.intervention.kind === 'awaitTimer')
    ? []
    : records.filter(
        ({ atMicros, byHand, cause, kind }) =>
          kind === 'timer' && !byHand && run.events.atMicrosOf(cause) !== atMicros,
      );
};

const listBrokenGuarantees = (run) =>
  judgeRun(run)
    .filter((verdict) => verdict.status === 'violated' && causeOf(run, verdict) === 'bug')
    .map(({ id, sentence }) => `${id}: ${sentence}`);

const replayLink = ({ eventCount, nowMicros, protocol, scenario }) => {
  const { hash } = encodeLink({ scenario, atMicros: nowMicros, eventCount }, []);
  const replay = Run.start(protocol, decodeLink(hash).scenario);
  replay.advanceTo(nowMicros);
  return replay;
};

export const tests: SharedTests = (protocol) => {
  it('completes the first request with the main button alone', async () => {
    const play = await openByHand(protocol);
    const { run, session } = play;
    const before = run().operations.length;
    sendMainRequest(play);
    const isOpen = () => run().operations[before]?.outcome === 'open';
    for (let presses = 0; presses < MAX_PRESSES && isOpen(); presses++) {
      takeNextByHandMove(session);
    }
    expect(run().operations[before]?.outcome ?? 'ok').toBe('ok');
    expect(listBrokenGuarantees(run())).toEqual([]);
  });

  randomSearch(
    'fires no timer by itself, replays from its link and keeps its guarantees under any moves by hand',
    { count: 2, cost: 5, regressions: regressionSeedsOf(protocol, 'byHand') },
    async (seeds) => {
      for (const seed of seeds) {
        const draws = new Draws(seed, 'by hand');
        const play = await openByHand(protocol, { seed });
        const { run, session } = play;
        for (let count = 0; count < MOVE_COUNT; count++) {
          const { nowMicros } = run();
          takeRandomMove(play, draws);
          expect(run().world.isByHand).toBe(true);
          expect(run().world.nextEventMicros()).toBeNull();
          expect(listUnaskedTimers(run(), nowMicros)).toEqual([]);
          expect(play.stop().atMicros).toBe(run().nowMicros);
          expect(play.stop().text).not.toMatch(BAD_WORDING);
        }
        expect(replayLink(run()).fingerprint()).toBe(run().fingerprint());
        session.intervene({ kind: 'release' });
        run().advanceTo(run().nowMicros + seconds(2));
        expect(listBrokenGuarantees(run())).toEqual([]);
        expect(replayLink(run()).fingerprint()).toBe(run().fingerprint());
      }
    },
  );
};
