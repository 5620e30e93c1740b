// @vitest-environment happy-dom
// Release 1.8.0 wrote these addresses. Never regenerate them.
import { expect, it } from 'vitest';
import { loadProtocol } from '../../protocols/index.ts';
import { useOpenedRolePlay } from '../../session/role-play/opened.ts';
import { openLink } from '../../session/routing/open-link.ts';
import { pageSession } from '../../session/store.ts';

const SLOW =
  '#/two-phase-commit/s/2/MO3mQ4kYYNWpWwCs4VN1IfU-UiS5FaWmKhRAyh9IbJkYwaPLBDW6UOpFkEORBEB1DRHVMNxDiHrYkNzAIi2pE6hPk3DUp8k4xEFFDZJ4LEp-QYlDQwNTIyNTc5zeQBS9SIUs0Dhgc7g8NTUvGKQHmlorgJ5wAVUWcLMhqY2ONkIikFQbaRZVwGSHNaqQxZGjCtwkQo4qjAwEbgRC0l0aMG8EgLIGOHSAjQJgzgBWXEa1AA?t=1.2';
const VOTE = '#/two-phase-commit/be-a-server?decision=2';

const open = async (hash) => {
  await openLink(hash, { loadProtocol }, new AbortController().signal);
  expect(pageSession.store.getState().notices).toEqual([]);
};

it.each([
  ['delay', { axis: 'extraDelayMicros', ends: [] }],
  ['delay-n3', { axis: 'extraDelayMicros', ends: ['n3'] }],
  ['loss-n1-n2', { axis: 'loss', ends: ['n1', 'n2'] }],
])('opens dial=%s', async (name, dial) => {
  await open(`${SLOW}&dial=${name}`);
  expect(pageSession.store.getState().dial.dial).toEqual(dial);
});

it('opens a role play at a result, with a note', async () => {
  await open(`${VOTE}&choice=1&note=BEMxC8-oVEjJTFHIM1Eoz8zTgVb6pcDqvMIWVNuXpSokpabmKQDzXYk9AA`);
  const { note, player } = useOpenedRolePlay.getState();
  expect([player.store.getState().shown.option.label, note.text]).toEqual([
    'Commit',
    'Why did n4 win, and could x=1 have been lost?',
  ]);
});

it('opens a slide of one decision, which plays the option that it names', async () => {
  await open(`${VOTE}&last=2&show=2`);
  const { player } = useOpenedRolePlay.getState();
  expect(player.span()).toEqual({ firstIndex: 1, lastIndex: 1, isSingle: true });
  player.step('next');
  expect(player.store.getState().shown.option.label).toBe('Abort');
});
