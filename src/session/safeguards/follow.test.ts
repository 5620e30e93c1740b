import { afterEach, expect, it, vi } from 'vitest';
import { findSafeguard } from '../../hunt/safeguards/search.ts';
import { loadGuide } from '../../narration/index.ts';
import { loadProtocol } from '../../protocols/index.ts';
import { NO_COURSE, useCourseContext } from '../course/context.ts';
import { pressNext } from '../free-play/next-step.ts';
import { type FreePlay, openFreePlay } from '../testing/open-free-play.ts';
import { walkExperiment } from '../testing/walks.ts';
import { followSafeguards } from './follow.ts';

afterEach(() => useCourseContext.setState(NO_COURSE));

/** Follows a session with a worker that answers only when `answer` is called. */
const watch = ({ run, session }: FreePlay) => {
  const requests = [];
  const stop = vi.fn();
  followSafeguards(session, () => ({
    stop,
    call: (_, scenario) => new Promise((resolve) => requests.push({ resolve, scenario })),
  }));
  const answer = async (): Promise<void> => {
    for (let next = requests.shift(); next; next = requests.shift()) {
      next.resolve(await findSafeguard(run().protocol, next.scenario));
      await Promise.resolve();
    }
  };
  return { answer, requests, stop, shown: () => session.store.getState().safeguards };
};

const crashLeader = async (): Promise<FreePlay> => {
  const play = await openFreePlay(await loadProtocol('raft'), undefined, {}, 1_000_000);
  play.session.pause();
  play.session.intervene({ kind: 'kill', node: 'n3' });
  play.settle();
  return play;
};

it('names a rule only once the run has got that far, and leaves it to its row after the next action', async () => {
  const play = await crashLeader();
  const { answer, shown } = watch(play);
  await answer();
  expect(shown()).toBeNull();
  play.follow();
  expect(shown()).toMatchObject({ current: { rule: 'raft/one-vote-a-term' }, isOffered: false });
  play.session.intervene({ kind: 'restart', node: 'n3' });
  expect(shown()).toMatchObject({ current: undefined, all: [{ actionMicros: 1_000_000 }] });
  play.session.seekTo(1_010_000);
  expect(shown()).toBeNull();
});

it('does not search while Play is on its way to the ending', async () => {
  const play = await crashLeader();
  play.session.play();
  expect(watch(play).requests).toEqual([]);
});

it('cancels the search of an action that is undone, and ignores its answer', async () => {
  const play = await crashLeader();
  const { answer, shown, stop } = watch(play);
  play.session.undo();
  expect(stop).toHaveBeenCalledOnce();
  await answer();
  play.session.seekTo(2_000_000);
  play.settle();
  expect(shown()).toBeNull();
});

it('stays out of homework', async () => {
  useCourseContext.setState({ scope: 'homework' });
  expect(watch(await crashLeader()).requests).toEqual([]);
});

it('offers an experiment’s rule once, and only after its last turn', async () => {
  const protocol = await loadProtocol('two-phase-commit');
  const { experiments } = await loadGuide(protocol);
  const experiment = experiments.find(({ id }) => id === 'crash-a-participant-after-it-votes');
  const play = await walkExperiment(protocol, experiment, () => {});
  const { answer, shown } = watch(play);
  await answer();
  expect(shown().isOffered).toBe(true);
  await pressNext(play.session);
  expect(play.session.store.getState().compared.sides[1].scenario.rulesOff).toEqual([
    'two-phase-commit/force-vote',
  ]);
  play.session.closeComparison();
  expect(shown().isOffered).toBe(false);
  play.session.seekTo(play.run().scenario.script.at(-1).atMicros - 1);
  expect(shown()).toBeNull();
});
