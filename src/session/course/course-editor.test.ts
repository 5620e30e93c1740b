import fc from 'fast-check';
import { beforeEach, expect, it, vi } from 'vitest';
import { courseAddress, readCourseAddress } from '../../course/address.ts';
import { assignmentIdOf, itemBlocksOf } from '../../course/course.ts';
import { parseCourse } from '../../course/course-text.ts';
import { addBlock } from '../../course/edits.ts';
import { formatCourse } from '../../course/format-course.ts';
import { addLinkToAssignment } from './assign.ts';
import { createCourseEditor, formerTitleOf } from './course-editor.ts';
import { createDraftSaver, listDrafts } from './drafts.ts';

const KEY = 'quorate.courses';
const stored = new Map();
beforeEach(() => {
  stored.clear();
  vi.stubGlobal('localStorage', {
    getItem: (key) => stored.get(key) ?? null,
    setItem: (key, value) => stored.set(key, value),
  });
});

const linkOf = (seed) => `#/exercise/quorums?seed=${seed}`;
const courseOf = (seeds, heading = 'Course: Lecture') =>
  parseCourse([`# ${heading}`, ...seeds.map((seed) => `- ${linkOf(seed)}`)].join('\n'));
const withItem = (course, seed) =>
  addBlock(course, 0, { kind: 'item', link: linkOf(seed), title: '' });
const seedsOf = (course) => itemBlocksOf(course).map(({ link }) => Number(link.split('=')[1]));
const draftOf = (course) => ({ title: course.title, text: formatCourse(course) });
const save = (course) => createDraftSaver()(draftOf(course));
const latest = () => parseCourse(listDrafts()[0].text);
const titles = () => listDrafts().map(({ title }) => title);
const stateOf = (editor) => editor.store.getState();
const typeTitle = (editor, title) => {
  for (let length = 0; length <= title.length; length++) editor.rename(title.slice(0, length));
};

it.each(['Course', 'Assignment'])(
  'loses no item of a %s to edits, Back, reloads and two tabs',
  (kind) => {
    const actions = fc.constantFrom('edit', 'share', 'back', 'reload', 'hear', 'merge', 'leave');
    fc.assert(
      fc.property(
        fc.array(fc.tuple(actions, fc.nat(1), fc.nat()), { maxLength: 30, size: 'max' }),
        (steps) => {
          stored.clear();
          save(courseOf([0], `${kind}: Week 1`));
          const added = [0];
          const addresses = [courseAddress(latest())];
          const tabs = [createCourseEditor(latest()), createCourseEditor(latest())];
          for (const [action, tab, choice] of steps) {
            const before = stored.get(KEY);
            const { course } = stateOf(tabs[tab]);
            if (action === 'edit') tabs[tab].change(withItem(course, added.length));
            if (action === 'share') save(withItem(latest(), added.length));
            if (action === 'merge') tabs[tab].mergeOffered();
            if (action === 'hear') tabs[tab].followStorage();
            if (action === 'leave') addresses.push(courseAddress(course));
            if (action === 'reload')
              tabs[tab] = createCourseEditor(readCourseAddress(courseAddress(course)));
            if (action === 'back')
              tabs[tab] = createCourseEditor(
                readCourseAddress(addresses[choice % addresses.length]),
              );
            if (action === 'edit' || action === 'share') added.push(added.length);
            else if (action !== 'merge') expect(stored.get(KEY)).toBe(before);
          }
          const editor = createCourseEditor(latest());
          for (const _ of steps) editor.mergeOffered();
          expect(stateOf(editor).offer).toBeUndefined();
          expect(seedsOf(latest()).sort((a, b) => a - b)).toEqual(added);
          expect(titles()).toEqual(['Week 1']);
        },
      ),
    );
  },
);

it('follows another tab, through a new title too', () => {
  save(courseOf([1]));
  const [first, second] = [createCourseEditor(latest()), createCourseEditor(latest())];
  first.change(withItem(latest(), 2));
  typeTitle(first, 'Consensus');
  second.followStorage();
  expect(stateOf(second)).toMatchObject({ course: { title: 'Consensus' }, offer: undefined });
  expect(seedsOf(stateOf(second).course)).toEqual([1, 2]);
});

it('renames a lecture without leaving the old one, or hiding one whose title is typed on the way', () => {
  save(courseOf([9], 'Course: Week 1'));
  save(courseOf([1]));
  save(courseOf([1, 2]));
  typeTitle(createCourseEditor(latest()), 'Week 10');
  expect(titles()).toEqual(['Week 10', 'Week 1']);
  expect(stateOf(createCourseEditor(courseOf([1]))).offer).toMatchObject({
    isLatest: true,
    course: { title: 'Week 10' },
  });
  save(courseOf([5]));
  expect(titles()).toEqual(['Lecture', 'Week 10', 'Week 1']);
});

it('names a new assignment, but copies one that students may have', async () => {
  typeTitle(
    createCourseEditor(readCourseAddress(await addLinkToAssignment(linkOf(1), 'Quorums'))),
    'Week 1',
  );
  expect(titles()).toEqual(['Week 1']);
  typeTitle(createCourseEditor(latest()), 'Week 2');
  expect(titles()).toEqual(['Week 2', 'Week 1']);
});

it.each(['', '\nid: first'])('asks once whether a new title is a correction%j', (idLine) => {
  const original = courseOf([1], `Assignment: Wekk 1${idLine}`);
  save(original);
  const editor = createCourseEditor(latest());
  typeTitle(editor, 'Week');
  expect(formerTitleOf(stateOf(editor))).toBe('Wekk 1');
  typeTitle(editor, 'Wekk 1');
  expect([formerTitleOf(stateOf(editor)), latest()]).toMatchObject([
    undefined,
    { title: 'Wekk 1' },
  ]);
  expect(formatCourse(latest())).toBe(formatCourse(original));
  typeTitle(editor, 'Week one');
  editor.answerRenaming(true);
  typeTitle(editor, 'Week 1');
  expect([formerTitleOf(stateOf(editor)), stateOf(editor).offer]).toEqual([undefined, undefined]);
  expect([titles(), latest().id]).toEqual([['Week 1'], assignmentIdOf(original)]);

  editor.markShared();
  typeTitle(editor, 'Week 2');
  expect(formerTitleOf(stateOf(editor))).toBe('Week 1');
  editor.answerRenaming(false);
  expect([formerTitleOf(stateOf(editor)), titles()]).toEqual([undefined, ['Week 2', 'Week 1']]);
  expect(latest().id).not.toBe(assignmentIdOf(original));
});

const storeAsReleased = (...versions) =>
  stored.set(KEY, JSON.stringify(versions.map((seeds) => draftOf(courseOf(seeds)))));

it.each([
  ['openOffered', [1, 2, 3]],
  ['mergeOffered', [1, 4, 2, 3]],
  ['keepShown', [1, 4]],
])('offers once what an earlier release has hidden, and keeps both after %s', (answer, seeds) => {
  storeAsReleased([1, 4], [1], [1, 2, 3], [1, 2]);
  const editor = createCourseEditor(latest());
  editor[answer]();
  expect(seedsOf(latest())).toEqual(seeds);
  expect(stateOf(createCourseEditor(latest())).offer).toBeUndefined();
  expect([latest(), ...editor.listEarlier()].map(seedsOf)).toEqual(
    expect.arrayContaining([
      [1, 4],
      [1, 2, 3],
    ]),
  );
});

it('does not offer an item that the author removes, but can restore it', () => {
  storeAsReleased([1, 2, 3], [1, 2], [1]);
  const editor = createCourseEditor(latest());
  editor.change(courseOf([2, 3]));
  expect(stateOf(editor).offer).toBeUndefined();
  editor.restore(editor.listEarlier()[0]);
  expect([latest(), editor.listEarlier()[0]].map(seedsOf)).toEqual([
    [1, 2, 3],
    [2, 3],
  ]);
});
