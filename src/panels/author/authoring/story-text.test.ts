import { beforeEach, expect, it, vi } from 'vitest';
import { raft } from '../../../protocols/raft/index.ts';
import { pageSession } from '../../../session/store.ts';
import type { Scenario } from '../../../sim/scenario/scenario.ts';
import { World } from '../../../sim/world/world.ts';
import { findTextErrors, openParsedStory, parseStoryText, textOfScenario } from './story-text.ts';

const scenario: Scenario = {
  protocol: 'raft',
  title: 'A small cluster',
  seed: 7,
  nodes: 3,
  clients: [{}],
  script: [{ atMicros: 100_000, intervention: { kind: 'kill', node: 'n2' } }],
  untilMicros: 2_000_000,
};
const text = textOfScenario(raft, scenario);
const shown = () => pageSession.store.getState().run?.scenario;

beforeEach(() => pageSession.open(raft, scenario, 0, { isPausePressed: true }));

it('describes the whole scenario and can be played again', async () => {
  expect(await findTextErrors(text)).toEqual([]);
  expect(openParsedStory(await parseStoryText(text.replace('crash n2', 'crash n3')))).toEqual([]);
  expect(shown()?.script[0]?.intervention).toEqual({ kind: 'kill', node: 'n3' });
  pageSession.undo();
  expect(shown()?.script).toEqual(scenario.script);
});

it('reports the faulty lines and keeps the open scenario', async () => {
  const lines = text.split('\n');
  const place = lines.findIndex((line) => line.includes('crash n2'));
  const wrong = [...lines.slice(0, place), '3 ms dance n1', '4 ms sing', ...lines.slice(place)];
  const mistakes = await findTextErrors(wrong.join('\n'));
  expect(mistakes.map(({ line }) => line)).toEqual([place + 1, place + 2]);
  const impossible = openParsedStory(await parseStoryText(text.replace('crash n2', 'crash n9')));
  expect(await findTextErrors(text.replace('crash n2', 'crash n9'))).toEqual(impossible);
  expect(impossible).toMatchObject([{ line: place + 1 }]);
  expect(impossible[0]?.sentence).toContain('n9');
  expect(shown()?.script).toEqual(scenario.script);
});

it('finds errors without simulating, although opening a story without a revision does', async () => {
  const story =
    '# Busy caches (ends 1 s)\non cache-consistency\nwith nodes 3, c1 c2 get put on x every 20 ms to 40 ms\nexpect safe\n';
  const step = vi.spyOn(World.prototype, 'step');
  expect(await findTextErrors(story)).toEqual([]);
  expect(step).not.toHaveBeenCalled();
  await parseStoryText(story);
  expect(step).toHaveBeenCalled();
});
