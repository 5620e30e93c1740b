// @vitest-environment happy-dom

import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { episodeOfLastActionAt } from '../../../narration/stops/narrator.ts';
import { findDecidingStepCaption } from '../../../narration/what-if/deciding-step.ts';
import { fillWhatIfTable } from '../../../narration/what-if/fill-table.ts';
import { loadProtocol } from '../../../protocols/index.ts';
import { sendDefaultWrite } from '../../../session/actions/instant-requests.ts';
import { applySetup } from '../../../session/setup/apply-setup.ts';
import { SessionProvider, useSession } from '../../../session/store.ts';
import { openFreePlay } from '../../../session/testing/open-free-play.ts';
import { mount, stubWorkers } from '../../testing/mount.tsx';
import { InterruptBroadcastPopover } from '../tools/InterruptBroadcastPopover.tsx';
import { WhatIfView } from './WhatIfView.tsx';

const protocol = await loadProtocol('two-phase-commit');

const View = () => (
  <WhatIfView protocol={protocol} scenario={useSession(({ run }) => run.scenario)} />
);

const openTable = async () => {
  const fill = vi.fn((request, report) => fillWhatIfTable(protocol, request, report));
  stubWorkers({
    fillTable: fill,
    findDecidingStep: (request) => findDecidingStepCaption(protocol, request),
  });
  const play = await openFreePlay(protocol);
  const page = mount(
    <SessionProvider value={play.session}>
      <View />
    </SessionProvider>,
  );
  await page.findByText(/From \d+ runs with seeds/);
  return { fill, page, ...play };
};

const endingKinds = (run) =>
  episodeOfLastActionAt(run)
    .stops.at(-1)
    .ending.claims.map(({ kind }) => kind);

describe('What if', () => {
  it('neither recomputes nor replaces the grid when a case is chosen', async () => {
    const { fill, page } = await openTable();
    fill.mockClear();
    const links = page.getAllByRole('link');
    for (const link of links.slice(0, 3)) {
      await page.user.click(link);
      expect(page.getByRole('link', { current: true })).toBe(link);
      expect(link.textContent).toMatch(/must$/);
    }
    expect(fill).not.toHaveBeenCalled();
  });

  it('marks the case of a crash that leaves its messages in flight', async () => {
    const { next, page, session } = await openTable();
    sendDefaultWrite(undefined, session);
    next();
    session.intervene({ kind: 'kill', node: 'n1' });
    const link = await page.findByRole('link', { current: true });
    expect(link.getAttribute('aria-label')).toBe('Sending PREPARE, reaching all: Blocked, must');
  });

  it('plays and marks a case, and Undo returns', async () => {
    const { page, run, session } = await openTable();
    const name = 'Sending COMMIT, reaching no server: Blocked, must';
    await page.user.click(page.getByRole('link', { name }));
    expect(page.getByRole('link', { current: true }).getAttribute('aria-label')).toBe(name);
    expect(run().nowMicros).toBe(run().scenario.script.at(-1).atMicros);
    expect(endingKinds(run())).toContain('blocked');
    session.undo();
    expect(run().scenario.script).toEqual([]);
  });

  it.each([
    ['playing', false],
    ['paused', true],
  ])('opens a case %s if reduced motion is %s', async (mode, matches) => {
    const { page, session } = await openTable();
    const original = matchMedia;
    vi.stubGlobal('matchMedia', (query: string) =>
      query.includes('reduced-motion')
        ? Object.assign(new EventTarget(), { matches })
        : original(query),
    );
    onTestFinished(() => void vi.stubGlobal('matchMedia', original));
    await page.user.click(page.getByRole('link', { name: /^Sending COMMIT, reaching no server/ }));
    expect(session.store.getState().mode).toBe(mode);
  });

  it('reveals hidden answers one at a time, by keyboard', async () => {
    const { page } = await openTable();
    await page.user.click(page.getByRole('button', { name: 'Hide the answers' }));
    page.getAllByRole('button', { name: /show the answer/ })[0].focus();
    await page.user.keyboard('{ArrowRight}{Enter}');
    expect(page.getAllByRole('link')).toEqual([document.activeElement]);
    expect(document.activeElement.textContent).toContain('Aborted');
    expect([...document.querySelectorAll('[data-spoken]')].map((part) => part.textContent)).toEqual(
      [
        'Sending PREPARE, reaching one server: Aborted',
        expect.stringMatching(/^It must end this way/),
        'Predict a case, then choose it.',
      ],
    );
  });

  it('asks the protocol’s own question, and gives the chosen cell’s reason', async () => {
    const { page } = await openTable();
    await page.user.click(page.getByRole('button', { name: 'crashes' }));
    await page.user.click(
      await page.findByRole('menuitem', { name: 'What if the network partitions?' }),
    );
    const name = 'Before YES arrives, After it heals: Aborted, must';
    await page.user.click(await page.findByRole('link', { name }));
    expect(page.getByRole('link', { current: true }).getAttribute('aria-label')).toBe(name);
    await expect
      .poll(() => page.getByRole('note', { name: 'Reason' }).textContent)
      .toMatch(/It must end this way.*Deciding step: .*n1/);
  });

  it('follows the setup and the question', async () => {
    const { page, run, session } = await openTable();
    await page.user.click(page.getByRole('link', { name: /^Sending COMMIT, reaching one/ }));
    applySetup(session, { parameters: { cooperativeTermination: false } });
    run().seekTo(run().scenario.script.at(-1).atMicros);
    expect(endingKinds(run())).toContain('blocked');
    await page.findByRole('link', {
      name: 'Sending COMMIT, reaching one server: Blocked, must',
      current: true,
    });
    await page.user.click(page.getByRole('button', { name: 'the coordinator' }));
    await page.user.click(await page.findByRole('menuitem', { name: 'a participant' }));
    expect(
      await page.findByRole('link', { name: 'Before PREPARE arrives: Aborted' }),
    ).toBeDefined();
  });
});

describe('a crash that interrupts a broadcast', () => {
  it('returns the focus to its button when it is cancelled', async () => {
    const { next, session } = await openFreePlay(protocol);
    sendDefaultWrite(undefined, session);
    next();
    const anchor = mount(<button type="button">Open</button>).getByText('Open');
    const page = mount(
      <SessionProvider value={session}>
        <InterruptBroadcastPopover node="n1" anchor={anchor} onClose={() => {}} />
      </SessionProvider>,
    );
    await page.user.click(await page.findByRole('checkbox', { name: 'n3' }));
    await page.user.keyboard('{Escape}');
    expect(document.activeElement).toBe(anchor);
  });

  it('lets only the chosen servers receive it', async () => {
    const { look, next, run, session } = await openFreePlay(protocol);
    sendDefaultWrite(undefined, session);
    next();
    const page = mount(
      <SessionProvider value={session}>
        <InterruptBroadcastPopover node="n1" anchor={document.body} onClose={() => {}} />
      </SessionProvider>,
    );
    await page.user.click(await page.findByRole('checkbox', { name: 'n3' }));
    await page.user.click(page.getByRole('button', { name: 'Crash n1' }));
    expect(
      run()
        .world.messages()
        .map(({ to }) => to),
    ).toEqual(['n3']);
    expect(look()).toBe(
      'n1, the coordinator, crashes. Its PREPARE still reaches n3, but not n2 and n4.',
    );
  });
});
