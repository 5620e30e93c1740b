import { describe, expect, it } from 'vitest';
import { createAssignment, itemBlocksOf } from '../course.ts';
import { designAddress } from '../design/address.ts';
import { formatAttempt } from '../design/attempt.ts';
import type { Design } from '../design/problem.ts';
import { PROBLEMS } from '../design/problems.ts';
import { addItem } from '../edits.ts';
import { markWork } from '../homework/marking.ts';
import { loadCourse } from '../load-course.ts';
import { measureProgress } from '../progress.ts';

const blog = PROBLEMS.find(({ id }) => id === 'blog')!;
const ledger = PROBLEMS.find(({ id }) => id === 'ledger')!;
const solution = blog.solutions[0]!.design;
const { requirements, start, users } = blog;
const own = { title: 'Tickets', requirements, start, users };
const solvedLink = designAddress({ problem: own, attempt: { design: solution, dropped: [] } });

const mark = async (link: string, design: Design, dropped: readonly number[] = []) => {
  const course = await loadCourse(createAssignment('Week 1', [link]));
  const work = {
    [course.items[0]!.key]: { moves: [formatAttempt({ design, dropped })], score: 1 },
  };
  const { marks, notes } = await markWork(course, work, undefined);
  return { ...marks[0]!, notes };
};

describe('a design problem as homework', () => {
  it('gives the point to a design that meets the requirements', async () => {
    expect(await mark(solvedLink, solution)).toMatchObject({ score: 1, notes: [] });
  });

  it('judges the design again, whatever score is claimed', async () => {
    const { notes, response, score } = await mark('#/design/blog', start);
    expect(score).toBe(0);
    expect(response).toMatch(/^Raft with two servers in Virginia .* Not met: Users in/);
    expect(notes.join()).toContain('Claims a score');
  });

  it('allows dropping one requirement of a conflict, and no more', async () => {
    expect(await mark('#/design/ledger', ledger.start, [1])).toMatchObject({ score: 1 });
    for (const [link, dropped] of [
      ['#/design/ledger', [0, 1]],
      ['#/design/blog', [1]],
    ] as const)
      expect(await mark(link, start, dropped)).toMatchObject({ score: 0, status: 'invalid' });
  });

  it('leaves the lecturer’s design out of an assignment, and keeps it in a lecture', async () => {
    const empty = createAssignment('Week 1', []);
    const assignment = await addItem(empty, 0, solvedLink);
    const lecture = await addItem({ ...empty, kind: 'course' }, 0, solvedLink);
    expect(itemBlocksOf(assignment)[0]?.link).toBe(designAddress({ problem: own }));
    const { items } = await loadCourse(lecture);
    expect(items).toMatchObject([{ address: solvedLink, questions: [] }]);
    expect(await measureProgress(items, { [items[0]!.key]: {} })).toMatchObject({ done: 1 });
  });
});
