import { expect, it } from 'vitest';
import { freePlayOf } from '../../protocols/free-play.ts';
import { loadProtocol } from '../../protocols/index.ts';
import { fileProblemText, readRunnableFile } from '../../scenario/files/read-file.ts';
import { createSession } from '../store.ts';

const HEAL = { kind: 'heal' };

it('refuses actions beyond the 2,000th at once, and accepts one after Undo', async () => {
  const protocol = await loadProtocol('abd');
  const script = Array.from({ length: 1_999 }, (_, index) => ({
    atMicros: index + 1,
    intervention: HEAL,
  }));
  const session = createSession();
  session.open(protocol, { ...freePlayOf(protocol).scenario, script }, 3_000, {
    isPausePressed: true,
  });
  const length = () => session.playback.theRun().scenario.script.length;
  expect([session.interveneAll([HEAL, HEAL]), length()]).toEqual([false, 1_999]);
  expect([session.intervene(HEAL), session.intervene(HEAL), length()]).toEqual([
    true,
    false,
    2_000,
  ]);
  expect(session.store.getState().actionError.text).toContain('at most 2,000 actions');
  session.undo();
  expect(session.intervene(HEAL)).toBe(true);
});

it.each([2_001, 2_005, 5_000])('refuses a story of %i actions with one error', async (count) => {
  const lines = Array.from({ length: count }, (_, index) => `${index + 1} ms heal`);
  const read = await readRunnableFile(
    ['# Long (ends 9 s)', 'on abd', ...lines].join('\n'),
    loadProtocol,
  );
  expect(fileProblemText(read.problem).split('\n')).toEqual([
    expect.stringMatching(/2003.*more than 2,000 actions/),
  ]);
});
