// @vitest-environment happy-dom
import fc from 'fast-check';
import { afterEach, expect, it, vi } from 'vitest';
import { courseAddress } from '../../../course/address.ts';
import { parseCourse } from '../../../course/course-text.ts';
import { formatCourse } from '../../../course/format-course.ts';
import { loadLab } from '../../../labs/load.ts';
import { loadProtocol } from '../../../protocols/index.ts';
import { createDraftSaver, listDrafts } from '../../../session/course/drafts.ts';
import { createLabSession } from '../../../session/labs/lab-session.ts';
import { pageSession } from '../../../session/store.ts';
import { autosaveStoryDrafts, listStoryDrafts } from '../../author/authoring/story-drafts.ts';
import {
  expectEventually,
  expectText,
  openPage,
  queryAllByRole,
} from '../../testing/open-page.tsx';

afterEach(() => {
  localStorage.clear();
  pageSession.store.setState(pageSession.store.getInitialState());
});

const snapshot = () => JSON.stringify({ ...localStorage });
const sequences = (...actions) =>
  fc.array(fc.tuple(fc.constantFrom(...actions), fc.nat(1)), { minLength: 8, maxLength: 16 });

it('offers the newer lecture at an old address, and then follows the stored one', async () => {
  const versions = [1, 2, 3].map((length) =>
    parseCourse(
      [
        '# Course: Lecture',
        ...Array.from({ length }, (_, seed) => `- exercise/quorums?seed=${seed + 1}`),
      ].join('\n'),
    ),
  );
  const save = (course) => createDraftSaver()({ title: course.title, text: formatCourse(course) });
  versions.slice(0, 2).forEach(save);
  const page = await openPage(courseAddress(versions[0], 'edit'));
  await expectText('region', 'There is a newer version').toContain('has 1 slide that this page');
  expect(listDrafts()[0].text).toBe(formatCourse(versions[1]));
  await page.press('Open newer version');
  await expectEventually(() => location.hash).toBe(courseAddress(versions[1], 'edit'));
  save(versions[2]);
  await expectEventually(() => location.hash).toBe(courseAddress(versions[2], 'edit'));
  expect(queryAllByRole('region', /version/)).toEqual([]);
});

it('keeps the address current after the browser has refused a change', async () => {
  await openPage('#/abd/free-play?t=1');
  const refuse = vi.fn(() => {
    throw new DOMException('Too many changes', 'SecurityError');
  });
  vi.mocked(history.replaceState).mockImplementationOnce(refuse);
  pageSession.intervene({ kind: 'kill', node: 'n1' });
  await expectEventually(() => location.hash).not.toMatch(/free-play\?/);
  expect(refuse).toHaveBeenCalledOnce();
});

it('loses no caption or action of a story to edits, Back, reloads and two tabs', async () => {
  const protocol = await loadProtocol('abd');
  const { scenario: story } = protocol.scenarios.find(({ id }) => id === 'first-visit');
  const shown = () => pageSession.store.getState().run.scenario;
  const property = fc.property(sequences('caption', 'action', 'back', 'load', 'link'), (steps) => {
    localStorage.clear();
    const tabs = [0, 1].map(() => ({
      ...story,
      title: 'Mine',
      script: [],
      captions: [{ atMicros: 0, text: 'Start.' }],
    }));
    const edits = [];
    let current = 0;
    pageSession.open(protocol, tabs[0], 0, { isPausePressed: true });
    let stop = autosaveStoryDrafts();
    try {
      expect(listStoryDrafts()).toEqual([]);
      for (const [index, [action, tab]] of steps.entries()) {
        const before = listStoryDrafts();
        const { captions, script } = shown();
        const atMicros = 77_100 + index;
        if (action === 'caption')
          pageSession.setCaptions({
            ...shown(),
            captions: [...captions, { atMicros, text: `Stop ${index}.` }],
          });
        if (action === 'action')
          pageSession.rewrite({
            ...shown(),
            script: [...script, { atMicros, intervention: { kind: 'heal' } }],
          });
        if (action === 'back') pageSession.undo();
        if (action === 'link')
          pageSession.open(protocol, { ...tabs[tab] }, 0, { isPausePressed: true });
        if (action === 'load') {
          stop();
          current = tab;
          pageSession.open(protocol, { ...tabs[tab] }, 0, { isPausePressed: true });
          stop = autosaveStoryDrafts();
        }
        tabs[current] = shown();
        if (action === 'caption' || action === 'action') edits.push(atMicros);
        else expect(listStoryDrafts()).toEqual(before);
        expect(
          edits.filter((edit) => !listStoryDrafts().some(({ text }) => text.includes(edit))),
        ).toEqual([]);
      }
    } finally {
      stop();
    }
  });
  fc.assert(property, { numRuns: 25 });
});

it('loses no line of a lab to edits, Back, reloads and two tabs', async () => {
  const opened = { lab: await loadLab('blank'), link: { lab: 'blank' } };
  const openTab = () => {
    const lab = createLabSession(opened);
    return { ...lab, close: lab.connect() };
  };
  const property = fc.property(sequences('storage', 'pageshow', 'reload'), (steps) => {
    localStorage.clear();
    const tabs = [openTab(), openTab()];
    let expected = opened.lab.starter;
    try {
      for (const [index, [action, tab]] of steps.entries()) {
        if (action === 'reload') {
          const before = snapshot();
          tabs[tab].close();
          tabs[tab] = openTab();
          expect(snapshot()).toBe(before);
        } else {
          tabs[tab].edit(`${tabs[tab].store.getState().source}// ${index}\n`);
          expected += `// ${index}\n`;
          // The other tab is either open, or restored by Back from the browser's cache.
          dispatchEvent(new Event(action));
        }
        expect(tabs.map(({ store }) => store.getState().source)).toEqual([expected, expected]);
      }
    } finally {
      for (const { close } of tabs) close();
    }
  });
  fc.assert(property, { numRuns: 25 });
});
