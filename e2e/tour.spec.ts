import type { Page } from '@playwright/test';
import { choose, nodeOf, openLink, shared, stageOf, toldOf, visibleState } from './cluster.ts';
import { expect, test } from './fixtures.ts';
import { speechOf } from './speech.ts';

// Many students read the page through their browser's translator.
test.use({ isTranslated: true });

const press = async (page: Page, ...keys: readonly string[]): Promise<void> => {
  for (const key of keys) await page.keyboard.press(key);
};

test('the student tour of the manual works in sequence', async ({ page, context }) => {
  test.slow();
  const caption = page.getByRole('region', { name: 'Story' });
  const tool = (name: string) =>
    page.getByRole('toolbar', { name: 'Tools' }).getByRole('button', { name });
  const logOf = (node: string) =>
    page
      .getByRole('region', { name: 'Logs' })
      .getByRole('row')
      .filter({ has: page.getByRole('rowheader', { name: new RegExp(`^${node}\\b`) }) });
  const announcement = speechOf(page);
  /** Presses Next until the caption matches, and returns the first server that it names. */
  const nextUntil = async (wanted: RegExp): Promise<string> => {
    const seen: string[] = [];
    while (seen.length < 30) {
      // Speech follows the caption after a moment.
      await expect(announcement).toContainText(
        (await caption.locator('p').first().textContent()) ?? '',
      );
      const before = (await announcement.textContent()) ?? '';
      await caption.getByRole('button', { name: 'Next' }).click();
      let text = before;
      await expect(async () => {
        text = (await announcement.textContent()) ?? '';
        expect(text).not.toBe(before);
      }).toPass({ intervals: [50], timeout: 20_000 });
      if (wanted.test(text)) {
        await expect(caption).toContainText(wanted);
        return /n\d/.exec(text)?.[0] ?? '';
      }
      seen.push(text);
    }
    throw new Error(`Next never reached ${wanted}:\n${seen.join('\n')}`);
  };
  const ELECTED = /wins|elected|becomes leader/;
  await openLink(page, '#/raft/playground?t=1.5');

  await test.step('follow a write', async () => {
    await tool('Write x=100').click();
    await nextUntil(/n3 commits.*x=100/);
    await nextUntil(/write x=100 succeeds/);
  });

  const leader = await test.step('crash the leader', async () => {
    await tool('Crash leader').click();
    await expect(toldOf(page, 'n3')).toHaveAccessibleName(/down/);
    const elected = await nextUntil(ELECTED);
    await tool('Restart n3').click();
    await tool('Write x=101').click();
    await nextUntil(/write x=101 succeeds/);
    await expect(toldOf(page, 'n3')).toHaveAccessibleName(/follower, term [2-9], up/);
    return elected;
  });

  const successor = await test.step('partition the network', async () => {
    await choose(page, 'Partition', 'Put the leader in a minority');
    await expect(stageOf(page)).toContainText('3 of 5');
    await expect(stageOf(page)).toContainText('2 of 5');
    await choose(page, 'Write x=102', `Write at ${leader}`);
    return nextUntil(ELECTED);
  });

  await test.step('ask why', async () => {
    await nodeOf(page, leader).click();
    await choose(page, `More for ${leader}`, /commit.*x=102/);
    await expect(page.getByRole('region', { name: 'Story' })).toContainText(
      /commit.*x=102.*(cut|partition)/,
    );
    await press(page, 'Escape');
  });

  await test.step('heal the partition', async () => {
    await choose(page, 'Write', `Write at ${successor}`);
    await nextUntil(/write x=103 succeeds/);
    await press(page, 'g');
    await expect(logOf(leader)).toContainText('x=102');
    await tool('Heal').click();
    await nextUntil(/write x=102 succeeds/);
    await expect(toldOf(page, leader)).toHaveAccessibleName(/follower/);
    await expect(logOf(leader)).toContainText(/x=103.*x=102/);
    await expect(logOf(leader)).not.toContainText(/x=102.*x=103/);
  });

  await test.step('drop a message', async () => {
    await press(page, '.', ',', 'w', 'm', 'x');
    await expect(caption).toContainText(/The message “.+” from \w+ to \w+ is dropped/);
  });

  await test.step('share the run', async () => {
    // The selection is not part of a link.
    await press(page, 'Escape');
    const { hash, fingerprint } = await shared(page);
    const state = await visibleState(page);
    const other = await context.newPage();
    await openLink(other, hash);
    await expect.poll(() => visibleState(other)).toEqual(state);
    expect((await shared(other)).fingerprint).toBe(fingerprint);
  });
});

test('Make Byzantine explains each behaviour and appears only where it applies', async ({
  page,
}) => {
  await openLink(page, '#/pbft/playground?t=1.5');
  const button = page.getByRole('button', { name: 'Make Byzantine' });
  const caption = page.getByRole('region', { name: 'Story' });
  const choices = page.getByRole('group', { name: 'Behaviour of n1' }).getByRole('button');
  await button.press('Enter');
  await expect(choices).toHaveText(Array(9).fill(/^\S+ .+ .+\.$/));
  await choices.filter({ hasText: /^Equivocating/ }).press('Enter');
  await expect(caption).toContainText(/n1.* becomes Byzantine/);
  await expect(button).toBeFocused();
  await button.click();
  await expect(page.getByRole('dialog')).toContainText('Byzantine servers: 1 of 4');
  await choices.first().click();
  await expect(caption).toContainText(/n1.* is honest again/);
  await openLink(page, '#/raft/playground?t=1.5');
  await expect(button).toBeHidden();
});

test('a store is written and read on either side of a partition', async ({ page }) => {
  await openLink(page, '#/multi-master/playground?t=0.5');
  await choose(page, 'Partition', 'Isolate n1');
  const caption = page.getByRole('region', { name: 'Story' });
  for (const [operation, server] of [
    ['Write', 'n1'],
    ['Write', 'n2'],
    ['Read', 'n1'],
    ['Read', 'n2'],
  ] as const) {
    await choose(page, operation, `${operation} at ${server}`);
    await expect(caption).toContainText(
      new RegExp(`${server}.*${operation}|${operation}.*${server}`, 'i'),
    );
  }
});
