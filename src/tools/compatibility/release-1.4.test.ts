// @vitest-environment happy-dom
// Release 1.4.0 wrote these links and files, and gave these results. Never regenerate them.
import { afterEach, expect, it } from 'vitest';
import { readCourse } from '../../course/address.ts';
import { readReleasedAddress } from '../../course/checks/released-paper.ts';
import { readDesignAddress } from '../../course/design/address.ts';
import { parseStudentFile } from '../../course/homework/submission.ts';
import { loadCourse } from '../../course/load-course.ts';
import { regionOrServerFailureQuestion } from '../../narration/what-if.ts';
import { loadStoredResult } from '../../session/course/results.ts';
import { listCourseItemVisits } from '../../session/course/visits.ts';
import { openSharedRun, readFailureTableState } from '../../session/design/shared-view.ts';
import { createDesignWorkbench } from '../../session/design/workbench.ts';
import { homework, storage, view } from './released/results-1.4.0.json';
import { runCommand } from './testing/command.ts';
import { pinOf } from './testing/run-pin.ts';

afterEach(() => localStorage.clear());

it('reads the named conflict and the table in a link to a design', () => {
  const linked = readDesignAddress(view.link);
  expect(linked).toMatchObject({ problem: { id: 'ledger' }, attempt: view.attempt });
  expect(readFailureTableState(linked.view)).toEqual({
    isOpen: true,
    question: regionOrServerFailureQuestion('server'),
    revealed: [0, 2],
  });
});

it('opens the watched run in a link to a design where its sender was', async () => {
  const linked = readDesignAddress(view.link);
  const workbench = createDesignWorkbench(linked, () => {});
  await openSharedRun(workbench, linked.view, new AbortController().signal);
  const { requirement, session, trial } = workbench.store.getState().watched;
  const run = session.playback.theRun();
  expect(requirement).toBe(1);
  expect(trial.faultAtMicros).toBe(view.faultAtMicros);
  // A slow machine spreads a seek over several frames.
  while (session.store.getState().pendingSeek !== null) session.frame(16);
  expect(run.nowMicros).toBe(view.nowMicros);
  expect(pinOf(run)).toBe(view.pin);
});

it.each(homework)(
  'matches a hand-in with an assignment and its copy for students, and fails its stale reads under judge=$judge',
  async ({ copy, handIn, link, original }) => {
    const { checksum, work } = parseStudentFile(handIn);
    const courses = await Promise.all(
      [link, copy, original].map((text) => loadCourse(readCourse(text))),
    );
    for (const course of courses) expect(course.checksum).toBe(checksum);
    const [item] = courses[0].items;
    expect(await item.mark(work[item.key])).toMatchObject([{ status: 'marked', score: 0 }]);
  },
);

it('restores a design’s time and the reader’s place from the browser', () => {
  for (const [key, text] of Object.entries(storage)) localStorage.setItem(key, text);
  expect(loadStoredResult('design/chat')).toMatchObject({ score: 1, timeMillis: 247 });
  expect(listCourseItemVisits()[0]).toEqual({ key: 'chapter/time', section: 'Vector clocks' });
});

it('reads the widget of three histories in a course', () => {
  const [{ blocks }] = readCourse(
    '# Course: Week 5\n## Consistency\nwidget: three-histories',
  ).units;
  expect(blocks).toMatchObject([{ kind: 'widget', name: 'three-histories' }]);
});

it('accepts version 3 in the address of a quiz', () => {
  expect(readReleasedAddress('raft', '#/exercise/check/raft?version=3')).toBeNull();
});

it('gives a table of failures its notes, and a cell its caveat last, in JSON', async () => {
  const { output } = await runCommand('what-if story.txt --question region-fails --json', {
    'story.txt':
      '# A small ISR (ends 3 s)\non primary-backup\nwith nodes 4, failover controller, minInSync 1\n',
  });
  const { notes, rows } = JSON.parse(output);
  expect(notes).toContainEqual(expect.any(String));
  expect(rows[1].cells[0].results).toMatchObject([
    { outcome: 'done', tone: 'good' },
    { outcome: 'damage', tone: 'caution', link: expect.stringContaining('#/primary-backup/') },
  ]);
});
