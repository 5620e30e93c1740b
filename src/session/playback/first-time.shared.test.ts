import { expect, it } from 'vitest';
import { episodeAt, loadedExperiments, loadedPhases } from '../../narration/index.ts';
import { isRegistered } from '../../protocols/testing/every-folder/selected.ts';
import type { SharedTests } from '../../protocols/testing/every-folder/shared-runs.ts';
import { arrangeTools } from '../actions/arrange-tools.ts';
import { sendNamed } from '../actions/commands.ts';
import { startExperiment, takeTurn } from '../free-play/actions.ts';
import { openFreePlay } from '../testing/open-free-play.ts';
import { watchToRest } from '../testing/split-transcript.ts';

export const appliesTo = isRegistered;

const stepsOf = (run) => episodeAt(run).play?.steps ?? [];
const phasesOf = (run) => [...new Set(stepsOf(run).map(({ stop }) => stop.phase.id))];

export const tests: SharedTests = (protocol) => {
  it('tells at most four phases under Play, including a decisive one, and only the first time', async () => {
    const play = await openFreePlay(protocol);
    const { run, session } = play;
    const phases = loadedPhases(protocol);
    expect(Object.keys(phases.stops)).toEqual(expect.arrayContaining(Object.keys(phases.play)));
    const [named] = arrangeTools(run()).buttons;
    const send = () => sendNamed(run(), named, { client: null, server: null }, session);
    session.play();
    if (named && !named.opensForm) send();
    const hasRequestSteps = stepsOf(run()).length > 0;
    // A failure detector's query has no phases, and some protocols have no plain request.
    if (!hasRequestSteps) {
      startExperiment(session, loadedExperiments(protocol)[0]);
      play.settle();
      if (play.stop().turn) takeTurn(session, play.stop().turn);
    }
    const [steps, told] = [stepsOf(run()), phasesOf(run())];
    const texts = steps.map(({ text }) => text);
    const captions = watchToRest(play);
    expect(told.length).toBeLessThanOrEqual(4);
    expect(steps.map(({ role }) => role)).toContain('decisive');
    expect(captions.slice(0, -1).filter((each) => texts.includes(each))).toEqual(texts);
    expect(captions.at(-1)).not.toMatch(/^Earlier, at|(succeeds|was acknowledged)\.$/);
    if (!hasRequestSteps) return;
    send();
    expect(phasesOf(run()).filter((id) => told.includes(id))).toEqual([]);
  });
};
