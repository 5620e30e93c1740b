import { expect, it } from 'vitest';
import { parseCourse } from '../course-text.ts';
import { describeOmitted } from '../lecture/omitted.ts';
import { loadCourse } from '../load-course.ts';
import { startOfLecture } from './starts.ts';

const load = (kind, links) =>
  loadCourse(parseCourse(`# ${kind}: Week 7\n${links.map((link) => `- ${link}`).join('\n')}`));

it('keeps several views of one run, and names the items that a file leaves out', async () => {
  const views = [
    '#/raft/free-play?t=1&tab=states',
    '#/raft/free-play?tab=what-if',
    '#/raft/free-play?system=etcd',
    '#/raft/figure-8?t=0.43&tab=states',
  ];
  const course = await load('Course', [...views, '#/lesson/quorums']);
  expect(startOfLecture(course).slides.map(({ address }) => address)).toEqual(views);
  expect(describeOmitted(course)).toContain(`slide 5 (“${course.items[4].title}”)`);
  expect(() => startOfLecture({ ...course, items: course.items.slice(4) })).toThrow('has no run');
});

it.each([
  ['Course', '?t=0.43'],
  ['Assignment', '?t=0.43&tab=states'],
])('opens a story from its start in a %s that links to %s', async (kind, query) => {
  expect((await load(kind, [`#/raft/figure-8${query}`])).items[0].address).toBe('#/raft/figure-8');
});

it('shows one story at two moments, and counts its questions once', async () => {
  const course = await load('Course', [
    'raft/figure-8?t=0.2&tab=states | Before',
    'raft/figure-8?t=0.43&tab=states | After',
  ]);
  expect(startOfLecture(course).slides.map(({ address, title }) => [address, title])).toEqual([
    ['#/raft/figure-8?t=0.2&tab=states', 'Before'],
    ['#/raft/figure-8?t=0.43&tab=states', 'After'],
  ]);
  expect(course.items.map(({ questions }) => questions.length)).toEqual([1, 0]);
});

it('makes slides of headings and text, and names everything else', async () => {
  const course = await loadCourse(
    parseCourse(
      '# Course: Commit\nWelcome.\n## Blocking\nobjective: Explain it.\n- chapter/raft | Read\nWhich cells block?\nwidget: two-phase-commit-cases\n- abd/first-visit | Last',
    ),
  );
  expect(startOfLecture(course).slides.map(({ paragraphs, title }) => [title, paragraphs])).toEqual(
    [
      ['Commit', ['Welcome.']],
      ['Blocking', []],
      ['', ['Which cells block?']],
      ['Last', undefined],
    ],
  );
  expect(describeOmitted(course)).toContain(
    'slide 3 (“Read”), the widget “two-phase-commit-cases” and the objectives.',
  );
});

it.each([
  ['raft/free-play?t=1.5&tab=states', 'Raft: states'],
  ['raft/free-play?t=1.5&tab=figure&open=space-time', 'Raft: space-time diagram'],
  ['raft/free-play?system=etcd', 'etcd'],
  ['raft/free-play?t=1.5&tab=what-if&ask=crash.nothing', 'What if the leader crashes?'],
  ['raft/free-play?t=1.5&tab=figure | Free play: c1: put x=1', 'c1: put x=1'],
  ['compare/replication', 'Four ways to replicate'],
])('names the item %s “%s”', async (link, title) => {
  expect((await load('Course', [link])).items[0].title).toBe(title);
});
