import { expect, it } from 'vitest';
import { loadProtocol } from '../../protocols/index.ts';
import { isRolePlayLink } from './role-play-address.ts';
import { readRolePlayLink } from './role-play-link.ts';

const RAFT = '#/raft/be-a-server';

it.each(['0', '10', '-1', '1.5', 'two', '', '1e0', '%'])(
  'opens the first decision for decision=%s, and says why',
  async (typed) => {
    expect(await readRolePlayLink(`${RAFT}?decision=${typed}`, loadProtocol)).toMatchObject({
      index: 0,
      notices: [expect.stringContaining('has decisions 1 to 9')],
    });
  },
);

it('names an unknown parameter, but not a tracker', async () => {
  expect(
    await readRolePlayLink(`${RAFT}?utm_source=mail&decision=3&t=1`, loadProtocol),
  ).toMatchObject({
    index: 2,
    notices: [expect.stringContaining('Ignored in this link: t=1.')],
  });
});

it('leaves the address to a user’s story with that ID', async () => {
  const own = { ...(await loadProtocol('raft')), scenarios: [{ id: 'be-a-server' }] };
  expect(await readRolePlayLink(RAFT, async () => own)).toBeNull();
  expect(isRolePlayLink('#/mine/be-a-server-twice')).toBe(false);
});

it('gives no role play to a user’s protocol that replaces a built-in one', async () => {
  const own = { id: 'mutual-exclusion', title: 'My lock', scenarios: [] };
  expect(await readRolePlayLink('#/mutual-exclusion/be-a-server', async () => own)).toMatch(
    /^My lock has no role play/,
  );
});

it.each([
  ['decision=3&last=2', 'lastIndex', /can end at decisions 3 to \d, but the link asks for “?"?2/],
  ['last=99', 'lastIndex', /can end at decisions 1 to/],
  ['decision=2&choice=0', 'choiceIndex', /Decision 2 has options 1 to/],
  ['choice=first', 'choiceIndex', /Decision 1 has options 1 to/],
  ['last=1&show=9', 'showIndex', /Decision 1 has options 1 to/],
])('ignores the number out of range in %s, and says why', async (query, name, notice) => {
  expect(await readRolePlayLink(`${RAFT}?${query}`, loadProtocol)).toMatchObject({
    [name]: undefined,
    notices: [expect.stringMatching(notice)],
  });
});
