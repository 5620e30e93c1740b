// Release 1.7.0 (1234feef) wrote these files and gave these results. Never regenerate them.
import { expect, it } from 'vitest';
import { readCourse } from '../../course/address.ts';
import { loadCourse } from '../../course/load-course.ts';
import { loadProtocol } from '../../protocols/index.ts';
import { readRolePlayLink } from '../../scenario/links/role-play-link.ts';
import { readView } from '../../scenario/links/view.ts';
import { openLink } from '../../session/routing/open-link.ts';
import { pageSession } from '../../session/store.ts';
import files from './released/files-1234feef.json';
import { slides, views } from './released/results-1234feef.json';
import { runCommand } from './testing/command.ts';
import { pinsOfLink } from './testing/run-pin.ts';

const state = pageSession.store.getState;
const viewNamed = (name) => views.find((each) => each.name === name);
const linkInEmbed = (name) => /#[^"]+/.exec(files[name])[0].replaceAll('&amp;', '&');

const open = async (hash) => {
  await openLink(hash, { loadProtocol }, new AbortController().signal);
  while (state().pendingSeek !== null) pageSession.frame(100);
  expect([state().route.kind, state().notices]).toEqual(['run', []]);
};

it.each(views)('opens $name as it was sent', async ({ link, note, pins, view }) => {
  expect(readView(link)).toMatchObject(view);
  expect(await pinsOfLink(link)).toBe(pins);
  await open(link);
  expect(state().run.nowMicros).toBe(Math.round(1e6 * /\?t=([\d.]+)/.exec(link)[1]));
  expect(state().sharedRun?.note?.text).toBe(note);
});

it.each([
  ['story-note-and-panel', { kind: 'node', id: 'n2' }],
  ['other-run', { kind: 'node', id: 'n4' }],
  ['dial-loss-on-one-link', { kind: 'link', from: 'n1', to: 'n2' }],
  ['message-panel', { kind: 'message', id: 'c1>n2#1' }],
  ['link-panel', { kind: 'link', from: 'n1', to: 'n3' }],
  ['event-panel', { kind: 'event', index: 12 }],
])('opens the panel of %s', async (name, selection) => {
  await open(viewNamed(name).link);
  expect(state()).toMatchObject({ isInspecting: true, selection });
});

it.each([
  [`${viewNamed('dial-delay').link} --until 3s`, 'f4e096dd33a18b50'],
  [`${viewNamed('dial-loss-on-one-link').link} --until 3s`, '61cb58a6cf6c84a1'],
  ['message-names.story --until 1s', '67cbdd62c031a4aa'],
])('runs sample %# as before', async (input, fingerprint) => {
  const { output } = await runCommand(`sim ${input} --json`, files);
  expect(JSON.parse(output)).toMatchObject({ fingerprint });
});

it('opens an embed with its note', async () => {
  await open(linkInEmbed('embed-note.txt'));
  expect(state().sharedRun.note.text).toBe(viewNamed('note').note);
});

it('opens an embed of the other run with its claim and its panel', async () => {
  await open(linkInEmbed('embed-other-run.txt'));
  await expect.poll(() => state().aside).toContain('n3 is only cut off');
  expect(state()).toMatchObject({ isInspecting: true, selection: { id: 'n4' } });
});

it.each([
  [linkInEmbed('embed-role-play.txt'), 2, 'ballot 4'],
  ['#/mutual-exclusion/be-a-server?decision=2', 1, 'n3 asks for the lock'],
  ['#/two-phase-commit/be-a-server?decision=2', 1, 'also voted YES'],
])('opens %s at its question', async (link, index, words) => {
  const linked = await readRolePlayLink(link, loadProtocol);
  expect(linked).toMatchObject({ index, notices: [] });
  expect(JSON.stringify(linked.rolePlay.decisions[index])).toContain(words);
});

const [stored] = JSON.parse(JSON.parse(files['local-storage-lecturer.json'])['quorate.courses']);

it.each([
  ['lecture.txt', files['lecture.txt'], slides['lecture.txt'], 1],
  ['the stored lecture', stored.text, slides['lecture.txt'], 1],
  ['lecture-other-run.txt', files['lecture-other-run.txt'], slides['lecture-other-run.txt'], 0],
])('keeps the runs and views of the slides in %s', async (_, text, pinned, rolePlays) => {
  const { items } = await loadCourse(readCourse(text));
  expect(items.slice(pinned.length)).toMatchObject(Array(rolePlays).fill({ kind: 'role-play' }));
  for (const [index, { pins, view }] of pinned.entries()) {
    expect(readView(items[index].address)).toMatchObject(view);
    expect(await pinsOfLink(items[index].address)).toBe(pins);
  }
});
