import { resolve } from 'node:path';
import { expect, it } from 'vitest';
import { clusterMembersOf, currentLeader } from '../../narration/cluster.ts';
import { episodeOfLastActionAt, loadedPhasesOf, playCaptionsSince } from '../../narration/index.ts';
import { notesOfEvent } from '../../narration/lookahead/notes.ts';
import { regressionSeedsOf } from '../../protocols/testing/every-folder/conformance-of.ts';
import { randomSearch } from '../../protocols/testing/every-folder/random-search.ts';
import type { SharedTests } from '../../protocols/testing/every-folder/shared-runs.ts';
import { toggleCrash } from '../actions/commands.ts';
import { sendDefaultWrite } from '../actions/instant-requests.ts';
import { playFrame } from '../testing/hasty-walk.ts';
import { openFreePlay } from '../testing/open-free-play.ts';
import {
  describeScreen,
  playUntilCaptionSettles,
  watchUntilCaptionSettles,
} from '../testing/split-transcript.ts';
import { createRandomPicker, generateRandomSetup } from '../testing/walks.ts';
import { historyEntriesOf } from '../view/request-rows.ts';

export const appliesTo = ({ id }) =>
  ['raft', 'zab', 'viewstamped-replication', 'multi-paxos', 'pbft', 'primary-backup'].includes(id);

const MAX_FRAMES = 1_200;

/** PBFT's backups suspect their primary only while a request waits. */
const needsRequest = ({ id }) => id === 'pbft';

const cutLink = (from, to) => [
  { kind: 'cut', from, to },
  { kind: 'cut', from: to, to: from },
];

const transcribe = async (protocol, title, act) => {
  const play = await openFreePlay(protocol, undefined, {}, 1_500_000);
  const leader = currentLeader(play.run()).id;
  const other = clusterMembersOf(play.run().world).servers.find((id) => id !== leader);
  play.session.play();
  act(play.session, leader, other);
  const lines = [`# ${title}`, ...watchUntilCaptionSettles(play)];
  if (needsRequest(protocol)) {
    sendDefaultWrite(undefined, play.session);
    lines.push(...watchUntilCaptionSettles(play));
  }
  return [...lines, ...describeScreen(play.run()).map((line) => `  ${line}`), ''].join('\n');
};

/** Compares the rows of failed elections with the epochs that the servers opened and won. */
const checkFailures = (run, fromEvent) => {
  const { protocol } = run;
  const starts = Object.entries(loadedPhasesOf(protocol).stops).flatMap(
    ([id, { election, notes = [id] }]) => (election === 'start' ? notes : []),
  );
  const notes = [...run.records.between(fromEvent, run.eventCount)].flatMap(notesOfEvent);
  const epochsOf = (test) =>
    new Set(notes.filter(test).map(({ record }) => protocol.describeNode(record.after).epoch));
  const opened = epochsOf(({ id }) => starts.includes(id));
  const won = epochsOf(({ effect }) => effect.outcome === 'elected');
  const rows = historyEntriesOf(run).filter(({ type }) => type === 'failed-election');
  for (const { detail } of rows)
    for (const epoch of /^\w+ (\d+)(?: to (\d+))?:/.exec(detail)?.slice(1).filter(Boolean) ?? [])
      expect([opened.has(Number(epoch)), won.has(Number(epoch))], detail).toEqual([true, false]);
  // The last two may still be open, or rivals.
  if ([...opened].filter((epoch) => !won.has(epoch)).length > 2 + won.size)
    expect(rows).not.toEqual([]);
};

const checkWalk = async (protocol, seed) => {
  const pick = createRandomPicker(seed);
  const setup = { ...(seed % 2 === 0 && generateRandomSetup(protocol, pick)), seed };
  const play = await openFreePlay(protocol, undefined, setup, 2_000_000);
  const { run, session } = play;
  const { servers } = clusterMembersOf(run().world);
  const leader = currentLeader(run())?.id ?? servers[0];
  const other = pick(servers.filter((id) => id !== leader));
  const { eventCount } = run();
  session.play();
  session.interveneAll(
    pick([
      [{ kind: 'kill', node: leader }],
      [leader, other].map((node) => ({ kind: 'kill', node })),
      [{ kind: 'partition', groups: [[other]] }],
      cutLink(leader, other),
    ]),
  );
  if (needsRequest(protocol)) sendDefaultWrite(undefined, session);
  const { play: planned, stops } = episodeOfLastActionAt(run());
  const captions = new Set();
  for (let left = MAX_FRAMES; left > 0 && run().nowMicros <= stops.at(-1).atMicros; left--) {
    if (session.store.getState().mode === 'paused') session.play();
    const before = session.shownMicros();
    playFrame(play);
    expect(session.shownMicros()).toBeGreaterThan(before);
    captions.add(session.store.getState().playCaption);
  }
  expect(run().nowMicros).toBeGreaterThan(stops.at(-1).atMicros);
  const steps = playCaptionsSince(run(), null).filter(({ step }) => step);
  expect(steps).toHaveLength(planned.steps.length);
  for (const { text } of steps) expect(stops.some((stop) => stop.text.startsWith(text))).toBe(true);
  const [first] = steps;
  if (first) expect([...captions, ...playUntilCaptionSettles(play)]).toContain(first.text);
  checkFailures(run(), eventCount);
};

export const tests: SharedTests = (protocol) => {
  it('tells its elections under Play as its transcript does', async () => {
    const sections = [
      await transcribe(protocol, 'Crash the leader', (session) => toggleCrash(session)),
      await transcribe(protocol, 'Cut one of its links', (session, leader, other) =>
        session.interveneAll(cutLink(leader, other)),
      ),
      await transcribe(protocol, 'Isolate another server', (session, _, other) =>
        session.intervene({ kind: 'partition', groups: [[other]] }),
      ),
    ];
    await expect(sections.join('\n')).toMatchFileSnapshot(
      resolve(import.meta.dirname, `../../protocols/${protocol.id}/generated/election.txt`),
    );
  });

  randomSearch(
    'tells an election in the words of Next, keeps moving, and lists only failed ones as failed',
    { count: 3, cost: 20, regressions: regressionSeedsOf(protocol, 'elections') },
    async (seeds) => {
      for (const seed of seeds) await checkWalk(protocol, seed);
    },
  );
};
