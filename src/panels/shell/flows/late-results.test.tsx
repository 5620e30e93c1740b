// @vitest-environment happy-dom
import { act, fireEvent, screen } from '@testing-library/react';
import fc from 'fast-check';
import { expect, it, onTestFinished, vi } from 'vitest';
import { createAssignment } from '../../../course/course.ts';
import { addItem } from '../../../course/edits.ts';
import { loadProtocol, protocols } from '../../../protocols/index.ts';
import { pageSession } from '../../../session/store.ts';
import type { Protocol } from '../../../sim/protocol/protocol.ts';
import { importFilesUnlessSuperseded } from '../../author/script/request-import.ts';
import { CapProof, useCapSettings } from '../../learn/lessons/cap/CapProof.tsx';
import { mount } from '../../testing/mount.tsx';
import { expectEventually, findEnabledByRole, openPage } from '../../testing/open-page.tsx';
import { stubSearch } from '../../testing/stub-search.ts';

const INSTRUCTIONS = /^Instructions for students/;

/** Replaces the download of a protocol. */
const stubDownload = (protocol: Protocol | null, wait: () => Promise<unknown>): void => {
  const entry = protocols.find(({ id }) => id === protocol?.id);
  if (!entry || !protocol) throw new Error('There is no such protocol.');
  vi.spyOn(entry, 'load').mockImplementation(() => wait().then(() => protocol));
};

/** Holds back one protocol's download, and returns a function that lets it arrive. */
const holdBack = async (id: string): Promise<() => void> => {
  let release = (): void => {};
  const gate = new Promise<void>((resolve) => {
    release = resolve;
  });
  stubDownload(await loadProtocol(id), () => gate);
  return release;
};

it('keeps what is typed after the picker closes on a slow item', async () => {
  await stubSearch();
  const link = `#/abd/${(await loadProtocol('abd'))?.scenarios[0]?.id}`;
  const release = await holdBack('abd');

  const page = await openPage('#/course/edit');
  await page.press(/^Add story/);
  page.fill(await findEnabledByRole('searchbox'), link);
  await page.press(/^Add this link/, /^Close/);
  const field = await findEnabledByRole('textbox', INSTRUCTIONS);
  page.fill(field, 'Due on Friday.');
  release();
  // The same addition, begun later, ends after the picker's.
  await act(() => addItem(createAssignment('Other', []), 0, link));
  expect(field).toHaveProperty('value', 'Due on Friday.');
});

it.each([
  ['story', '# Earlier (ends 1 s)\non abd\n100 ms crash n1\n'],
  ['link', 'https://example.org/#/abd/free-play'],
  ['damaged file', '{"protocol":'],
])('drops a %s that is still opening when the user goes elsewhere', async (_, text) => {
  const page = await openPage('#/course/mark');
  const files = page.go('#/course/edit').then(() => [new File([text], 'earlier.txt')]);
  await importFilesUnlessSuperseded(files);
  expect(location.hash).toMatch(/^#\/course\/edit/);
  expect(pageSession.store.getState()).toMatchObject({ run: null, fileError: null });
});

it('ignores input while a link opens, and accepts it again afterwards', async () => {
  const release = await holdBack('abd');
  const page = await openPage('#/course/edit');
  const field = await findEnabledByRole('textbox', INSTRUCTIONS);
  field.focus();
  const opening = page.go('#/abd/no-such-story');
  await expectEventually(() => pageSession.store.getState().isOpeningLink).toBe(true);
  await page.user.keyboard('lost');
  expect(field).toHaveProperty('value', '');
  await expectEventually(() => field.closest('[inert]') !== null).toBe(true);
  release();
  await opening;
  await page.go('#/course/edit');
  const next = await findEnabledByRole('textbox', INSTRUCTIONS);
  await page.user.type(next, 'ok');
  expect(next).toHaveProperty('value', 'ok');
});

it('shows only the CAP verdict of the present choices, in any order of downloads', async () => {
  // Test files share modules.
  onTestFinished(() => useCapSettings.setState(useCapSettings.getInitialState()));
  const stores = [await loadProtocol('abd'), await loadProtocol('multi-master')];
  const labels = ['Partition', 'waits for the other replica', 'replies from its own copy'] as const;
  const control = (label: string): HTMLInputElement => screen.getByLabelText(label);
  const verdict = (): string =>
    [...document.querySelectorAll<HTMLElement>('[data-holds]')]
      .map(({ dataset }) => dataset['holds'])
      .join();
  const expected = (): string => {
    const [isCut, waits] = labels.map((label) => control(label).checked);
    return [!isCut || waits, !isCut || !waits].join();
  };
  await mount(<CapProof />).findByLabelText('Partition');
  await fc.assert(
    fc.asyncProperty(
      fc.scheduler({ act: async (release) => act(release) }),
      fc.array(fc.constantFrom(...labels), { minLength: 2, maxLength: 5 }),
      async (order, clicks) => {
        for (const store of stores) stubDownload(store, () => order.schedule(Promise.resolve()));
        const { task } = order.scheduleSequence(
          clicks.map((label) => async () => fireEvent.click(control(label))),
        );
        while (order.count() > 0) {
          await order.waitNext(1);
          expect(['', expected()]).toContain(verdict());
        }
        await order.waitFor(task);
        await order.waitFor(vi.waitFor(() => expect(verdict()).toBe(expected()), 30_000));
      },
    ),
    { numRuns: 12 },
  );
});
