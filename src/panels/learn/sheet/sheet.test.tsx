// @vitest-environment happy-dom
import { catalogue } from 'virtual:catalogue';
import { expect, it } from 'vitest';
import { rivalsAddress, summaryAddress } from '../../../course/sheets/address.ts';
import { parseSheet } from '../../../course/sheets/parse-sheet.ts';
import { layOutSheet } from '../../../course/sheets/sheet.ts';
import { pageSession } from '../../../session/store.ts';
import { mount } from '../../testing/mount.tsx';
import {
  expectEventually,
  expectText,
  findEnabledByRole,
  openPage,
  queryAllByRole,
} from '../../testing/open-page.tsx';
import { ProtocolSummary } from '../protocol/ProtocolSummary.tsx';
import { RevisionSheetTable } from './RevisionSheetTable.tsx';

it.each([summaryAddress('paxos-commit'), '#/chapter/atomic-commit'])(
  'leads from %s to the table of rivals',
  async (address) => {
    const page = await openPage(address);
    const { hash } = await findEnabledByRole('link', 'Atomic commit');
    expect(hash).toBe(rivalsAddress('atomic-commit'));
    await page.go(hash);
    await expectText('table', 'Atomic commit').toContain('In a partition');
  },
);

it('shows the first table for an unknown one', async () => {
  await openPage(rivalsAddress('nothing'));
  await findEnabledByRole('table', 'Atomic commit');
});

it('opens a counterexample from a sheet without leaving the page', async () => {
  const { sheet } = parseSheet(
    '## Summary\n- **Idea:** A [majority](#/library?page=raft&why=majority).',
  );
  const { user } = mount(<RevisionSheetTable title="Sheet" grid={layOutSheet(sheet)} />);
  pageSession.store.setState({ compared: null });
  await user.click(await findEnabledByRole('link', 'majority'));
  await expectEventually(() => pageSession.store.getState().compared?.title).toContain('Majority');
  expect(location.hash).toBe('');
});

it('opens the counterexample that an address names, or says that there is none', async () => {
  const page = await openPage('#/library?page=raft&why=nothing');
  await expectText('region', 'Summary').toContain('no counterexample for “raft/nothing”');
  await page.go('#/library?page=raft&why=up-to-date-check');
  await findEnabledByRole('dialog');
});

it('lists the checked properties of a user’s protocol, and not the sheet of its namesake', async () => {
  const own = { ...catalogue.find(({ id }) => id === 'paxos') };
  mount(<ProtocolSummary protocol={own} heading={null} why={null} />);
  await expectText('list', 'Checked in every run').toContain('Agreement');
  expect(queryAllByRole('table', 'Revision sheet')).toEqual([]);
});
