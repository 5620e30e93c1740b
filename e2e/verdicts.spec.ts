import type { Page } from '@playwright/test';
import { raft } from '../src/protocols/raft/index.ts';
import { encodeLink } from '../src/scenario/links/encode-link.ts';
import { counterexampleOf } from '../src/scenario/stories/counterexample.ts';
import { seconds } from '../src/sim/data/time.ts';
import type { Scenario } from '../src/sim/scenario/scenario.ts';
import { seriousAxeViolations } from './axe.ts';
import { choose, openDockTab, openLink, openPanels, waitForFrames } from './cluster.ts';
import { expect, test } from './fixtures.ts';

const verdicts = (page: Page) => page.getByRole('region', { name: 'Verdicts' });
const brokenChip = (page: Page) =>
  verdicts(page).getByRole('button', { name: /^Violated Leader completeness, with a rule/ });
const clock = (page: Page) => page.getByRole('region', { name: 'Time' }).locator('time').first();

const open = async (page: Page, hash: string): Promise<void> => {
  await openLink(page, hash);
  // Until a safety property has had a case, the summary starts with availability or has no verdict.
  await expect(verdicts(page)).toContainText(
    /propert(y|ies) (is|are) (violated|pending)|more anomal|No (other )?property has had|^(✓ Available|! Waiting|$)/,
  );
};

const faster = async (page: Page): Promise<void> => {
  for (let presses = 0; presses < 4; presses++) await page.keyboard.press('+');
};

test('a rule is switched off, a promise breaks, and the link shows others the same', async ({
  page,
  browser,
}) => {
  await open(page, '#/raft/figure-8');
  await page.getByRole('button', { name: 'All rules on' }).click();
  const settings = page.getByRole('region', { name: 'Setup' });
  await settings.getByText('Count replicas only for the current term').click();
  await settings.getByRole('button', { name: 'Close Setup' }).click();
  await expect(
    page.getByText('Modified Raft: Count replicas only for the current term off').first(),
  ).toBeVisible();
  await expect(brokenChip(page)).toHaveCount(0);

  // The player stops by itself at the step that breaks the promise.
  await page.getByRole('button', { name: 'Play', exact: true }).click();
  await faster(page);
  await expect(brokenChip(page)).toBeVisible({ timeout: 90_000 });
  await expect(page.getByRole('button', { name: 'Play', exact: true })).toBeVisible();
  await waitForFrames(page);
  const brokenAt = await clock(page).textContent();

  // Further on, the chip leads back to that step.
  await page.keyboard.press('Shift+.');
  await expect(clock(page)).not.toHaveText(brokenAt ?? '');
  await brokenChip(page).click();
  await expect(clock(page)).toHaveText(brokenAt ?? '');

  // Before that step the promise still holds.
  await page.keyboard.press(',');
  await expect(brokenChip(page)).toHaveCount(0);
  await page.keyboard.press('.');
  await expect(brokenChip(page)).toBeVisible();

  await page.getByRole('button', { name: 'Share' }).click();
  await expect(page.getByText(/This is a modified Raft: Count replicas only/)).toBeVisible();
  await page.getByRole('radio', { name: 'At this moment' }).check();
  const link = await page.getByRole('textbox', { name: 'Link to this moment' }).inputValue();

  const elsewhere = await browser.newContext();
  const other = await elsewhere.newPage();
  await other.goto(link);
  await expect(brokenChip(other)).toBeVisible();
  await expect(clock(other)).toHaveText(brokenAt ?? '');
  await expect(
    other.getByText('Modified Raft: Count replicas only for the current term off').first(),
  ).toBeVisible();
  await other.keyboard.press('v');
  const list = other.getByRole('dialog', { name: 'Verdicts up to the moment shown' });
  // No client reads in this story, so the history has nothing to examine.
  await expect(list.getByText('Linearizability does not apply')).toBeVisible();
  await elsewhere.close();
});

test('what clients saw is judged in a worker, drawn on the timeline, and stops the player', async ({
  page,
}) => {
  const story = raft.ruleScenarios().find(({ rule }) => rule === 'raft/duplicate-detection');
  const link = encodeLink(
    {
      scenario: counterexampleOf(raft, story),
      atMicros: 0,
      eventCount: null,
      revision: raft.revision,
    },
    [],
  );
  await openLink(page, link.kind === 'link' ? link.hash : '');
  await page.getByRole('button', { name: 'Play', exact: true }).click();
  await faster(page);
  const chip = verdicts(page).getByRole('button', { name: /^Violated Linearizability/ });
  await expect(chip).toBeVisible({ timeout: 90_000 });
  await expect(page.getByRole('button', { name: 'Play', exact: true })).toBeVisible();
  await openDockTab(page, 'Space-time');
  const operations = page.getByRole('region', { name: 'Clients’ operations' });
  await expect(operations.getByRole('button', { name: /c2 read x = a,a/ })).toBeVisible();
  await openPanels(page);
  await operations.getByRole('button', { name: /^c1 append x\+a: succeeded/ }).click();
  await page.keyboard.press('\\');
  await expect(page.getByRole('region', { name: /^Inside / })).toContainText('c1');
});

test('every relevant verdict is listed with its claim, by keyboard', async ({ page }) => {
  await open(page, '#/raft/wrong-side?t=1.284');
  await page.keyboard.press('v');
  const list = page.getByRole('dialog', { name: 'Verdicts up to the moment shown' });
  for (const title of ['Linearizability', 'Convergence']) {
    await expect(list.getByText(title, { exact: true })).toBeAttached();
  }
  await expect(list.getByText(/checked only with/)).toHaveCount(0);
  await page.keyboard.press('Escape');
  await expect(list).toHaveCount(0);
  await expect(verdicts(page).getByText(/Unavailable at n4, n5/)).toBeVisible({ timeout: 20_000 });
});

test('an allowed anomaly is amber and says so, in the summary and in the list', async ({
  page,
}) => {
  await open(page, '#/dynamo/first-visit?t=3');
  const caution = 'rgb(154, 91, 0)';
  await expect(verdicts(page).getByText('Allowed anomaly')).toHaveCSS('color', caution);
  await expect(verdicts(page)).not.toContainText(/Violated|Safe/);
  await verdicts(page).getByRole('button', { expanded: false }).click();
  await expect(page.getByText('is violated, which is allowed').first()).toHaveCSS('color', caution);
});

test('a rule’s explanation shows the run with it and without it', async ({ page }) => {
  await open(page, '#/raft/figure-8?t=0.44');
  await openDockTab(page, 'Events');
  await page
    .getByRole('button', { name: /^Raft §5\.4\.2/ })
    .first()
    .click();
  await page
    .getByRole('button', { name: 'Compare this run: Count replicas only for the current term' })
    .click();
  const comparison = page.getByRole('dialog', { name: 'Count replicas only for the current term' });
  await expect(comparison.getByText(/The runs part at/)).toBeVisible();
  await comparison.getByRole('button', { name: 'Next' }).press('End');
  const withIt = comparison.getByRole('group', { name: 'With the rule' });
  const withoutIt = comparison.getByRole('group', { name: 'Without it' });
  await expect(
    withoutIt.getByRole('button', { name: /^Leader completeness is violated/ }),
  ).toBeVisible();
  await expect(withIt).not.toContainText('violated');
  await choose(page, 'More tools', 'Open “Without it” in the simulator');
  await expect(brokenChip(page)).toBeVisible();
});

test('every order is looked through within bounds, and the shortest run that breaks opens', async ({
  page,
}) => {
  const scenario: Scenario = {
    protocol: 'two-phase-commit',
    seed: 1,
    nodes: 3,
    rulesOff: ['two-phase-commit/no-unilateral-abort'],
    clients: [
      {
        workload: {
          everyMicros: [100_000, 100_000],
          operations: ['transaction'],
          keys: ['a', 'b', 'c'],
        },
      },
    ],
    script: [],
    untilMicros: seconds(1),
  };
  const link = encodeLink({ scenario, atMicros: 0, eventCount: null }, []);
  if (link.kind === 'problem') throw new Error(link.problem.sentence);
  await open(page, link.hash);
  await choose(page, 'More', 'Find a violation');
  const dialog = page.getByRole('dialog', { name: 'Find a violation' });
  await dialog.getByRole('tab', { name: 'Model checking' }).click();
  const moves = dialog.getByRole('textbox', { name: 'Maximum depth' });
  await moves.fill('5');
  await moves.press('Tab');
  await dialog.getByRole('button', { name: 'Start model checking' }).click();
  await expect(dialog.getByText(/^Checked the first \d+ states/)).toBeVisible();
  await moves.fill('6');
  await moves.press('Tab');
  await dialog.getByRole('button', { name: 'Search again' }).click();
  await expect(dialog.getByText(/^Found, after 6 moves: n\d has aborted/)).toBeVisible();
  await dialog.getByRole('button', { name: 'Open this run' }).click();
  await expect(dialog).toHaveCount(0);
  await expect(page.getByText('Atomicity: a run that violates it').first()).toBeVisible();
});

test('the dialog that looks for a break leads to the rules that can be switched off', async ({
  page,
}) => {
  await openLink(page, '#/paxos/playground?t=0.05');
  await choose(page, 'More', 'Find a violation');
  await page.getByRole('button', { name: 'Switch a rule off' }).click();
  await expect(page.getByRole('region', { name: 'Setup' })).toContainText('Switch off a rule');
  await expect(page.getByRole('dialog')).toHaveCount(0);
});

for (const [name, viewport, colorScheme] of [
  ['a projector', { width: 1024, height: 768 }, 'light'],
  ['a phone', { width: 390, height: 664 }, 'dark'],
] as const) {
  test.describe(`on ${name}, ${colorScheme}`, () => {
    test.use({ viewport, colorScheme });

    test('axe finds nothing serious in the verdicts and the comparison', async ({ page }) => {
      await open(page, '#/raft/wrong-side?t=1.284');
      await page.keyboard.press('v');
      await expect(page.getByRole('dialog', { name: /^Verdicts/ })).toBeVisible();
      expect(await seriousAxeViolations(page)).toEqual([]);
      await page.keyboard.press('Escape');
      await openDockTab(page, name === 'a phone' ? 'Clients' : 'Space-time');
      await expect(page.getByRole('region', { name: 'Clients’ operations' })).toBeVisible();
      expect(await seriousAxeViolations(page)).toEqual([]);
      if (name === 'a phone') {
        await page.getByRole('tab', { name: 'Cluster' }).click();
        await choose(page, 'More', 'Setup');
        await page.getByRole('tab', { name: 'Rules' }).click();
      } else await page.getByRole('button', { name: 'All rules on', exact: true }).click();
      await page.getByRole('button', { name: 'Show why: Majority quorums' }).click();
      await page.getByRole('button', { name: 'More tools' }).press('End');
      await expect(page.getByRole('group', { name: 'Without it' })).toContainText('This violates');
      expect(await seriousAxeViolations(page)).toEqual([]);
    });
  });
}

const openSplitBrain = async (page: Page) => {
  const scenario: Scenario = {
    protocol: 'leader-election',
    seed: 1,
    nodes: 5,
    clients: [{}],
    untilMicros: seconds(4),
    script: [
      { atMicros: seconds(1), intervention: { kind: 'jumpClock', node: 'n2', byMicros: 1_000 } },
      { atMicros: seconds(2), intervention: { kind: 'partition', groups: [['n1', 'n2']] } },
    ],
  };
  const link = encodeLink({ scenario, atMicros: seconds(3), eventCount: null }, []);
  await openLink(page, link.kind === 'link' ? link.hash : '');
};

test('“Why?” shows its progress while it replays, and Cancel stops its worker', async ({
  page,
}) => {
  await openSplitBrain(page);
  // The replays would otherwise end before the test can cancel them.
  await page.evaluate(() => {
    const { postMessage, terminate } = Worker.prototype;
    Worker.prototype.postMessage = function (...args) {
      if (!JSON.stringify(args[0]).includes('"explain"')) return postMessage.apply(this, args);
      Worker.prototype.postMessage = postMessage;
      document.body.dataset['worker'] = 'held';
      this.terminate = () => {
        document.body.dataset['worker'] = 'stopped';
        terminate.call(this);
      };
    };
  });
  const ask = verdicts(page).getByRole('button', { name: 'Why?' });
  const why = page.getByRole('dialog', { name: 'Why did this happen?' });
  await ask.press('Enter');
  await expect(why).toContainText('Replaying the run');
  await expect(why.getByRole('progressbar', { name: 'Replays' })).toBeVisible();
  await expect(page.locator('body')).toHaveAttribute('data-worker', 'held');
  await why.getByRole('button', { name: 'Cancel' }).press('Enter');
  await expect(page.locator('body')).toHaveAttribute('data-worker', 'stopped');
  await expect(ask).toBeFocused();
  await ask.press('Enter');
  await expect(why).toContainText('Not needed: jump n2');
});

test('“Why?” names the fault that matters, and plays the run without it', async ({ page }) => {
  await openSplitBrain(page);
  await verdicts(page).getByRole('button', { name: 'Why?' }).press('Enter');
  const why = page.getByRole('dialog', { name: 'Why did this happen?' });
  await expect(why).toContainText('Not needed: jump n2');
  expect(await seriousAxeViolations(page)).toEqual([]);
  await why.getByRole('button', { name: /^Play without it.* 2\.000 s/ }).press('Enter');
  const compared = page.getByRole('dialog', { name: 'Play without it' });
  await expect(compared).toContainText('Without the fault');
  await compared.getByRole('button', { name: 'Close', exact: true }).click();
  await expect(why).toContainText('Not needed: jump n2');
});
