import { expect, it } from 'vitest';
import { raft } from '../../protocols/raft/index.ts';
import type { Run } from '../../sim/run/run.ts';
import { pageSession } from '../store.ts';

const rulesOff = ['raft/commit-only-own-term'];

const figure8 = () => {
  const entry = raft.scenarios.find(({ id }) => id === 'figure-8');
  if (entry === undefined) throw new Error('The library has no Figure 8.');
  const { captions: _captions, ...scenario } = entry.scenario;
  return scenario;
};

const state = () => pageSession.store.getState();
const theRun = (): Run => {
  const { run } = state();
  if (run === null) throw new Error('Nothing is open.');
  return run;
};

const playOut = (): void => {
  for (let count = 0; count < 200 && state().mode === 'playing'; count++) pageSession.frame(100);
};

it('the player stops at the violating step regardless of frame length', () => {
  pageSession.open(raft, { ...figure8(), rulesOff }, 0, { play: true });
  pageSession.setSpeed(10);
  playOut();
  const [broken] = theRun().broken;
  expect(state().mode).toBe('paused');
  expect(state().ended).toBe(false);
  expect(broken?.monitor.id).toBe('raft/leader-completeness');
  expect(theRun().eventCount).toBe((broken?.atEvent ?? 0) + 1);
  expect(state().announcement).toContain('Paused: “Leader completeness” is violated.');
});

it('it stops there once', () => {
  pageSession.open(raft, { ...figure8(), rulesOff }, 0, { play: true });
  pageSession.setSpeed(10);
  playOut();
  pageSession.seekTo(0);
  pageSession.play();
  playOut();
  const [first] = theRun().broken;
  expect(first?.monitor.id).toBe('raft/leader-completeness');
  expect(theRun().eventCount).toBeGreaterThan(first.atEvent + 1);
});

it('it does not stop for violations skipped by a seek', () => {
  pageSession.open(raft, { ...figure8(), rulesOff }, 900_000, { isPausePressed: true });
  pageSession.setSpeed(10);
  pageSession.play();
  playOut();
  expect(theRun().broken).not.toEqual([]);
  expect(state().ended).toBe(true);
});

it('with the rule on it plays to the end', () => {
  pageSession.open(raft, figure8(), 0, { play: true });
  pageSession.setSpeed(10);
  playOut();
  expect(state().ended).toBe(true);
});

it('a violation detected later rewinds the player to its step', () => {
  pageSession.open(raft, figure8(), 0, { play: true });
  pageSession.setSpeed(1);
  for (let count = 0; count < 5; count++) pageSession.frame(100);
  const run = theRun();
  const later = [{ id: 'linearizable', title: 'Linearizable', atEvent: 30, sentence: 'So.' }];
  expect(pageSession.playback.pauseAtViolation(run, later)).toBe(true);
  expect(run.eventCount).toBe(31);
  expect(state().mode).toBe('paused');
  expect(pageSession.playback.pauseAtViolation(run, later)).toBe(false);
});
