// Release 1.7.0 wrote these addresses. Never regenerate them.
import { expect, it } from 'vitest';
import { loadProtocol } from '../../protocols/index.ts';
import { openLink } from '../../session/routing/open-link.ts';
import { pageSession } from '../../session/store.ts';

const OTHER_RUN =
  '#/two-phase-commit/b/2/jYN27ZdNasMwEIWvogM0UKmidbstdN0LZGGLEQ01sskPIYRADpJcLifJG01wLBznb5VFtgLLmnkz871p2BvTXwAm7u8AkIAEcL_kIy6SiaMARwOtEy1B20ENU0ADsQotXX_GRKqWkSUCW9MobFOFE5RybK0DxtMV5G5ycES3vje_t3XHBQQXPQh2Pec8nVrnw6TFEtn1q9GfBrr1hNHt_24hRDMjyfAQ7Jf1-lqu4p8OFQAjpvKyVOFN_YdqzkhGe8Sk8Fdozs6DntXyiNVirTZZbxjnAIZoIsCYlkeKOWBteENN4WlzDBP8sipgMjHJ-aF83YlRhkEfpt9iKsXteWhJ4xq2gBNMmvyHsXlGmTbvnm9xZT4SYPNWU4VyoQBy7Dr-RbYZ2V8KImwlvLLs1hspRHjK3XrLV8xijUlUeB5qEB7ErPY?t=2&open=details&node=n3';

const open = async (hash) => {
  await openLink(hash, { loadProtocol }, new AbortController().signal);
  while (pageSession.store.getState().pendingSeek !== null) pageSession.frame(100);
  expect(pageSession.store.getState().notices).toEqual([]);
  return pageSession.store.getState;
};

it('opens a note at its moment', async () => {
  const state = await open(
    '#/raft/free-play?t=1&note=BEMxC8-oVEjJTFHIM1Eoz8zTgVb6pcDqvMIWVNuXpSokpabmKQDzXYk9AA',
  );
  expect(state().sharedRun).toMatchObject({
    atMicros: 1_000_000,
    note: { text: 'Why did n4 win, and could x=1 have been lost?' },
  });
});

it.each([
  ['n1-n2', { kind: 'link', from: 'n1', to: 'n2' }],
  ['n1-n2-7', { kind: 'message', id: 'n1>n2#7' }],
  ['c1-n2-7-1', { kind: 'message', id: 'c1>n2#7+1' }],
  ['12', { kind: 'event', index: 12 }],
])('opens the panel of inspect=%s', async (name, selection) => {
  const state = await open(`#/raft/free-play?t=1&inspect=${name}`);
  expect([state().isInspecting, state().selection]).toEqual([true, selection]);
});

it('opens another run with its claim and the first run’s cut links', async () => {
  const state = await open(OTHER_RUN);
  await expect
    .poll(() => state().aside)
    .toContain('n1 is only cut off, and c1 has been told “committed”');
  expect(state().tree.branches.map(({ twin }) => twin?.cuts)).toEqual([undefined, []]);
});
