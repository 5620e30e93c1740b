// @vitest-environment happy-dom
import { expect, it } from 'vitest';
import { pageSession } from '../../../session/store.ts';
import { operationText } from '../../../sim/clients/operation.ts';
import { findEnabledByRole, openPage, queryAllByRole } from '../../testing/open-page.tsx';

const requests = () =>
  pageSession.playback
    .theRun()
    .scenario.script.flatMap(({ intervention }) =>
      intervention.kind === 'operation' ? intervention : [],
    );

const type = async (page, keys: string): Promise<void> => {
  await page.user.clear(await findEnabledByRole('textbox', 'Data to send'));
  await page.keys(keys);
};

it('writes on both sides from the clients’ menus, by keyboard', async () => {
  const page = await openPage('#/raft/free-play?t=1');
  pageSession.intervene({
    kind: 'partition',
    groups: [
      ['n3', 'n4', 'c1'],
      ['n1', 'n2', 'n5', 'c2'],
    ],
  });
  await type(page, 'tea');
  for (const client of [/^client c1/, /^client c2/]) {
    (await findEnabledByRole('button', client)).focus();
    await page.keys('{Enter}');
    await findEnabledByRole('toolbar', /^Actions for c/);
    await page.keys('{Enter}');
  }
  expect(requests()).toMatchObject([
    { client: 'c1', to: 'n3', operation: { value: 'tea' } },
    { client: 'c2', to: expect.stringMatching(/n[125]/), operation: { value: '1' } },
  ]);
});

it('shows only the tools of the chosen object, which all act on it', async () => {
  const page = await openPage('#/crdt/free-play?t=1');
  const choose = async (object: string) =>
    page.user.selectOptions(await findEnabledByRole('combobox', /^Object/), object);
  await page.press(/^Increment/);
  await choose('cart');
  expect(queryAllByRole('button', /^(Increment|Insert|Write)/)).toEqual([]);
  await page.press('Read cart', /^Add eggs/, /^Add flour/);
  await type(page, 'eggs');
  await page.press('Remove eggs');
  await choose('text');
  await type(page, 'hello{Enter}world{Enter}');
  await page.press('Read doc');
  expect(requests().map(({ operation }) => operationText(operation))).toEqual([
    'add likes+1',
    'get cart',
    'insert eggs into cart',
    'insert flour into cart',
    'remove eggs from cart',
    'insert doc[0]=hello',
    'insert doc[1]=world',
    'get doc',
  ]);
});
