import { expect, it } from 'vitest';
import {
  episodeOfLastActionAt,
  loadedExperiments,
  loadedPhasesOf,
  playCaptionsSince,
} from '../../narration/index.ts';
import { headlineOf } from '../../narration/results.ts';
import { regressionSeedsOf } from '../../protocols/testing/every-folder/conformance-of.ts';
import { randomSearch } from '../../protocols/testing/every-folder/random-search.ts';
import { isRegistered } from '../../protocols/testing/every-folder/selected.ts';
import type { SharedTests } from '../../protocols/testing/every-folder/shared-runs.ts';
import { arrangeToolbar } from '../actions/arrange-tools.ts';
import { sendNamedOperation, toggleCrash } from '../actions/commands.ts';
import { performExperimentTurn, startExperiment } from '../free-play/actions.ts';
import { partitionServers } from '../network/create-partition.ts';
import { presetPartitions, sidesWithRunningServer } from '../network/sides.ts';
import { openFreePlay } from '../testing/open-free-play.ts';
import { playUntilCaptionSettles, watchUntilCaptionSettles } from '../testing/split-transcript.ts';
import { createRandomPicker, generateRandomSetup } from '../testing/walks.ts';

export const appliesTo = isRegistered;

/** The only phases that Play never tells, and why no result depends on hearing them. */
const SILENT = {
  'concurrency-control': { forward: 'routes an access to the server that then decides it' },
  'multi-raft': { 'correct-route': 'refreshes a routing cache' },
  'multi-master': { 'keep-siblings': 'Play announces siblings whenever they arise' },
};

const stepsOf = (run) => episodeOfLastActionAt(run).play?.steps ?? [];
const phasesOf = (stops) => [...new Set(stops.flatMap(({ phase }) => phase?.id ?? []))];
const toldPhasesOf = (run) => phasesOf(stepsOf(run).map(({ stop }) => stop));

/** Sends the protocol's first request. Returns false if it has none without a form. */
const send = ({ run, session }, server = null): boolean => {
  const [named] = arrangeToolbar(run()).buttons;
  if (!named || named.opensForm) return false;
  sendNamedOperation(run(), named, { client: null, server }, session);
  return true;
};

/** Plays the last action, and requires that no caption comes before a step whose stop precedes its own. */
const watchInOrder = (play): void => {
  play.settle();
  const { stops } = episodeOfLastActionAt(play.run());
  const steps = stepsOf(play.run()).map(({ text }) => text);
  const captions = playUntilCaptionSettles(play);
  const context = captions.join('\n');
  let lastStep = -1;
  let reached = -1;
  for (const caption of new Set(captions)) {
    // Two rounds can begin with the same words.
    const tells = ({ text }, index) => index > lastStep && text.startsWith(caption);
    const index = stops.findIndex(tells);
    if (steps.includes(caption)) {
      expect(index, `“${caption}” is late in\n${context}`).toBeGreaterThan(reached);
      lastStep = index;
    }
    reached = Math.max(reached, index);
  }
};

export const tests: SharedTests = (protocol) => {
  it('keeps only housekeeping silent', async () => {
    await openFreePlay(protocol);
    const { play, stops } = loadedPhasesOf(protocol);
    expect(Object.keys(stops)).toEqual(expect.arrayContaining(Object.keys(play)));
    expect(Object.keys(play).filter((id) => play[id] === 'skip')).toEqual(
      Object.keys(SILENT[protocol.id] ?? {}),
    );
  });

  it('tells every phase of a first request in order, the decisive ones with their reasons, and none of them again', async () => {
    const play = await openFreePlay(protocol);
    const { run, session } = play;
    const modes = loadedPhasesOf(protocol).play;
    session.play();
    const hasRequestSteps = send(play) && stepsOf(run()).length > 0;
    // A failure detector's query has no phases, and some protocols have no plain request.
    if (!hasRequestSteps) {
      startExperiment(session, loadedExperiments(protocol)[0]);
      play.settle();
      if (play.stop().turn) performExperimentTurn(session, play.stop().turn);
    }
    const [steps, told] = [stepsOf(run()), toldPhasesOf(run())];
    // A win and a loss are told as results.
    const due = episodeOfLastActionAt(run()).stops.filter(({ kind, phase }) =>
      modes[phase?.id] ? modes[phase.id] !== 'skip' : !['elected', 'discarded'].includes(kind),
    );
    if (hasRequestSteps) expect(told).toEqual(phasesOf(due));
    const texts = steps.map(({ text }) => text);
    const captions = watchUntilCaptionSettles(play);
    expect(captions.slice(0, -1).filter((each) => texts.includes(each))).toEqual(texts);
    expect(
      steps.some(({ stop, text }) => text === stop.text || modes[stop.phase?.id] === 'brief'),
    ).toBe(true);
    for (const { stop, text } of steps)
      if (modes[stop.phase?.id] === 'whole') expect(text).toBe(stop.text);
    expect(captions.at(-1)).not.toMatch(/^Earlier, at|(succeeds|was acknowledged)\.$/);
    if (!hasRequestSteps) return;
    send(play);
    expect(toldPhasesOf(run()).filter((id) => told.includes(id))).toEqual([]);
    if (stepsOf(run()).length > 0) return;
    // With no step to leave out, Play rests on the words of Result.
    session.skipToEnding();
    play.settle();
    expect(playCaptionsSince(run(), null).findLast(({ stop }) => stop.ending).text).toBe(
      headlineOf(play.stop()),
    );
  });

  randomSearch(
    'tells a first request, election and repair in the order of their stops',
    { count: 2, cost: 40, regressions: regressionSeedsOf(protocol, 'firstTimes') },
    async (seeds) => {
      for (const seed of seeds) {
        const setup = {
          ...(seed % 2 === 0 && generateRandomSetup(protocol, createRandomPicker(seed))),
          seed,
        };
        const play = await openFreePlay(protocol, undefined, setup, 2_000_000);
        const { run, session } = play;
        session.play();
        if (seed % 4 > 1 && send(play)) watchInOrder(play);
        const [partition] = presetPartitions(run(), null);
        if (partition) partitionServers(partition.servers, session);
        else toggleCrash(session);
        watchInOrder(play);
        for (const { target } of sidesWithRunningServer(run()).slice(0, 2))
          if (send(play, target)) watchInOrder(play);
        if (session.intervene({ kind: 'heal' })) watchInOrder(play);
      }
    },
  );
};
