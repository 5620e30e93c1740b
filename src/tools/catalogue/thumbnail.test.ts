import { expect, it } from 'vitest';
import { raft } from '../../protocols/raft/index.ts';
import { createThumbnail } from './thumbnail.ts';

const thumbnailOf = (id: string) => {
  const story = raft.scenarios.find((each) => each.id === id);
  if (story === undefined) throw new Error(`Raft has no story "${id}".`);
  return createThumbnail(raft, story.scenario);
};

it('shows the crash that a story asks the reader to cause, and the next leader', () => {
  const { lifelines } = thumbnailOf('first-visit');
  expect(lifelines[1]?.map(({ kind }) => kind).join(' ')).toContain('leader down up');
  expect(lifelines[4]).toContainEqual(expect.objectContaining({ kind: 'leader', epoch: 2 }));
});

it('shades columns only in a story that cuts links', () => {
  expect(thumbnailOf('wrong-side').cutColumns).not.toEqual([]);
  expect(thumbnailOf('leader-killed').cutColumns).toEqual([]);
});
