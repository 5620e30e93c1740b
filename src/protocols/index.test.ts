import { expect, it } from 'vitest';
import { loadProtocol, protocols } from './index.ts';

it('every id is listed once', () => {
  const ids = protocols.map(({ id }) => id);
  expect(new Set(ids).size).toBe(ids.length);
});

it('an unknown protocol is null', async () => {
  expect(await loadProtocol('none')).toBeNull();
  expect((await loadProtocol('raft'))?.title).toBe('Raft');
});
