import { expect } from 'vitest';
import { isStaleRead } from '../../narration/clients/reply-tags.ts';
import { clusterMembersOf } from '../../narration/cluster.ts';
import { captionOfStop, runToCompletion } from '../../narration/index.ts';
import { listViolatingReads, violationToMarkAt } from '../../narration/violations.ts';
import { randomSearch } from '../../protocols/testing/every-folder/random-search.ts';
import type { SharedTests } from '../../protocols/testing/every-folder/shared-runs.ts';
import { STORES } from '../../scenario/pairable.ts';
import { milliseconds } from '../../sim/data/time.ts';
import { openFreePlay } from '../testing/open-free-play.ts';
import { createRandomPicker, generateRandomSetup } from '../testing/walks.ts';
import { findRemedy, neededRemedyKindOf } from './remedy.ts';
import { performFreePlayStep } from './take-step.ts';

const REGRESSION_SEEDS = {
  'chain-reaction': [565_992_404],
  'partial-replication': [565_992_394],
  'session-guarantees': [565_992_394],
};

export const appliesTo = ({ id }) => STORES.includes(id);

const finish = ({ session, settle }): void => {
  settle();
  session.skipToEnding();
  settle();
};

/** Slows the links to one server, writes elsewhere, and reads at that server as soon as the write is acknowledged. */
const readAtSlowServer = async (protocol, seed: number) => {
  const pick = createRandomPicker(seed);
  const setup = { ...generateRandomSetup(protocol, pick), seed };
  const play = await openFreePlay(protocol, undefined, setup, 2_000_000);
  const { run, session } = play;
  const { servers } = clusterMembersOf(run().world);
  const leads = (id) => protocol.describeNode(run().world.node(id).state).leads;
  const near = servers.find(leads) ?? servers[0];
  const far = pick(servers.filter((id) => id !== near));
  const latencyMicros = [milliseconds(80), milliseconds(90)];
  session.interveneAll(
    servers.flatMap((from) =>
      from === far ? [] : { kind: 'setLink', from, to: far, settings: { latencyMicros } },
    ),
  );
  finish(play);
  const write = { kind: 'put', key: 'x', value: '1' };
  session.intervene({ kind: 'operation', client: 'c1', to: near, operation: write });
  while (run().operations[0]?.completedAtMicros == null && run().nowMicros < 9_000_000) {
    session.seekTo(run().nowMicros + milliseconds(5));
    play.settle();
  }
  const client = pick(['c1', 'c2']);
  session.intervene({ kind: 'operation', client, to: far, operation: { kind: 'get', key: 'x' } });
  finish(play);
  return play;
};

export const tests: SharedTests = (protocol) => {
  randomSearch(
    'keeps the server of a stale read marked, names it, and offers only a remedy that works',
    { count: 4, cost: 20, regressions: REGRESSION_SEEDS[protocol.id] },
    async (seeds, note) => {
      for (const seed of seeds) {
        const play = await readAtSlowServer(protocol, seed);
        const { run, session, stop } = play;
        const read = run().operations.at(-1);
        if (!isStaleRead(run(), read)) continue;
        const { answeredBy: server, client } = read;
        expect(listViolatingReads(run(), violationToMarkAt(run()).evidence ?? [])).toEqual([
          { client, server, answer: expect.stringMatching(/^Answered “empty”/) },
        ]);
        const caption = captionOfStop(stop(), run());
        expect(caption).toMatch(new RegExp(`missed the acknowledged write x=1\\..*${server}`));
        expect(caption).not.toContain('timeout');
        const remedy = neededRemedyKindOf(run()) && runToCompletion(findRemedy(run()));
        await note(`${caption} > ${remedy?.name ?? 'no remedy'}`);
        if (!remedy) continue;
        performFreePlayStep(session, remedy);
        finish(play);
        expect(run().operations.map(({ outcome }) => outcome)).toEqual(['ok', 'ok']);
        expect(isStaleRead(run(), run().operations[1])).toBe(false);
      }
    },
  );
};
