import { seriousAxeViolations } from './axe.ts';
import { choose, nodeOf, openPaused, openSetup, slice } from './cluster.ts';
import { expect, test } from './fixtures.ts';
import { buttonOf, captionOf, nextUntil } from './phases.ts';

test('the map moves a client by keyboard and by dragging, and its write is timed again', async ({
  page,
}) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openPaused(page, '#/raft/free-play?t=1.5');
  await buttonOf(page, /^Write x=1/).click();
  await nextUntil(page, /^Your write x=1 is committed/);
  await openSetup(page, 'Regions');
  const map = page.getByRole('group', { name: 'Regions' });
  const button = (name) => map.getByRole('button', { name });
  const expectWait = (text) => expect(page.getByText(text).first()).toBeVisible();
  await button('Around the world').click();
  await expectWait(/write x=1 takes 7\d ms instead of/);
  await page.getByRole('group', { name: 'First leader in' }).getByText('Tokyo').press('Enter');
  await expect(button('n3 in Tokyo, the first leader')).toBeVisible();
  await expectWait(/write x=1 takes 30\d ms instead of/);
  expect(await seriousAxeViolations(page)).toEqual([]);
  await button('c1 in Virginia').press('Enter');
  await button('Move c1 to Tokyo').press('Enter');
  await expectWait(/write x=1 takes 1[23]\d ms instead of/);
  await expect(map).toContainText('c1 is now in Tokyo.');
  await button('c1 in Tokyo').dragTo(button(/^Sydney/));
  await expectWait(/write x=1 takes 23\d ms instead of/);
  await page.keyboard.press('Escape');
  await choose(page, 'Crash…', /^Crash Tokyo/);
  await expect(captionOf(page)).toContainText('n3');
  await choose(page, 'Partition', /^Cut off Virginia/);
  await expect(buttonOf(page, 'Heal')).toBeEnabled();
});

test('boxes show a cut and a loss in place, and nodes can be dragged between them', async ({
  page,
}) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openPaused(page, '#/raft/free-play?t=1.5');
  await openSetup(page, 'Regions');
  await buttonOf(page, 'Two regions').click();
  await page.keyboard.press('Escape');
  const names = page.locator('[data-region] > text');
  await expect(names).toHaveText(['Virginia', 'Dublin']);
  await expect(page.locator('[data-round-trip]')).toHaveText('74 ms round trip');
  const dragTo = (id, name) =>
    nodeOf(page, id)
      .getByRole('button')
      .first()
      .dragTo(names.filter({ hasText: name }), { force: true, steps: 4 });
  const places = () =>
    page
      .locator('[data-node]')
      .evaluateAll((all) => all.map((each) => each.getAttribute('transform')));

  const before = await places();
  await slice(page, [0.5, 0.02], [0.5, 0.9]);
  await expect(captionOf(page)).toContainText('Virginia and Dublin are cut off from each other');
  expect(await places()).toEqual(before);
  await dragTo('n1', 'Dublin');
  await expect(page.locator('[data-side~="n1"][data-side~="n5"]')).toBeVisible();
  await buttonOf(page, 'Heal').click();
  await expect.poll(places).toEqual(before);
  await dragTo('c1', 'Dublin');
  await expect(names.last()).toHaveAttribute('data-tip', /c1/);

  await buttonOf(page, 'Start again').click();
  await openSetup(page, 'Regions');
  await buttonOf(page, 'Three regions').click();
  await page.keyboard.press('Escape');
  await choose(page, 'Partition', /^Cut off Virginia/);
  await expect(names).toHaveText(['California', 'Virginia cut off', 'Dublin']);
  const border = await page.locator('[data-region="virginia"] > path').boundingBox();
  await page.mouse.click(border.x + 40, border.y + border.height);
  await expect(names).toHaveText(['California', 'Virginia', 'Dublin']);
  await choose(page, 'Crash…', /^Destroy Dublin/);
  await expect(names.last()).toHaveText('Dublin destroyed');
  await expect(nodeOf(page, 'n4')).not.toContainText('Destroyed');
  expect(await seriousAxeViolations(page)).toEqual([]);
});

test('the guide’s write around the world keeps its times, diagram and map in Present and an embed', async ({
  page,
}) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openPaused(page, '#/raft/free-play?t=1');
  await buttonOf(page, /^Write x=1/).click();
  await nextUntil(page, /^Your write x=1 is committed/);
  await openSetup(page, 'Regions');
  await buttonOf(page, 'Around the world').click();
  await expect(page.getByText(/takes 76 ms/)).toBeVisible();
  await page.getByRole('group', { name: 'First leader in' }).getByText('Tokyo').click();
  await expect(page.getByText(/takes 301 ms/)).toBeVisible();
  await buttonOf(page, 'c1 in Virginia').dragTo(buttonOf(page, /^Tokyo \d/));
  const change = page.getByText(/takes 129 ms instead of 301 ms/);
  await expect(change).toBeVisible();
  await page.keyboard.press('Escape');
  await page.locator('[data-tool="c1 wait"]').click();
  await expect(page).toHaveURL(/tab=wait/);
  await expect(page.locator('[data-stage-description]')).toContainText('In Tokyo: n3, c1 and c2.');

  const { hash } = new URL(page.url());
  for (const [mode, width, height] of [
    ['present', 1280, 720],
    ['embed', 800, 600],
  ]) {
    await page.setViewportSize({ width, height });
    await page.goto(`./?${mode}${hash}`);
    await expect(change).toBeVisible();
    await expect(page.getByRole('region', { name: 'What the client waited for' })).toContainText(
      'n5 in Dublin',
    );
    await expect(page.getByRole('tab', { selected: true })).toBeInViewport({ ratio: 0.9 });
    await openSetup(page, 'Regions');
    await expect(buttonOf(page, /^Sydney/)).toBeInViewport({ ratio: 0.9 });
  }
});

test('a placed run names its regions, and its setup line cuts no item at any size', async ({
  page,
}) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openPaused(page, '#/raft/free-play?t=1.5');
  const line = buttonOf(page, /^Setup:/);
  await openSetup(page, 'Regions');
  await buttonOf(page, 'Three regions').click();
  await page.keyboard.press('Escape');
  await expect(line).toContainText('in three regions');
  await expect(line).not.toContainText('longer');
  await choose(page, 'Partition', /^Cut off Virginia/);
  await buttonOf(page, /^Write x=1/).click();
  await expect(page.getByRole('menuitem', { name: /on the side of Virginia/ })).toBeVisible();
  await page.keyboard.press('Escape');
  for (const [width, height] of [
    [1366, 657],
    [1024, 657],
    [390, 664],
    [360, 640],
    [844, 340],
  ]) {
    await page.setViewportSize({ width, height });
    await expect(line.locator('[data-changed]').first()).toBeInViewport({ ratio: 0.99 });
    const cut = await line.evaluate((button) => {
      const room = button.getBoundingClientRect();
      return [...button.querySelectorAll('[data-changed]')].flatMap((item) => {
        const { bottom, right, top } = item.getBoundingClientRect();
        return top < room.bottom - 1 && (right > room.right + 1 || bottom > room.bottom + 1)
          ? item.textContent
          : [];
      });
    });
    expect(cut).toEqual([]);
  }
});
