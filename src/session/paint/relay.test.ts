// @vitest-environment happy-dom
import { expect, it, onTestFinished, vi } from 'vitest';
import { createStore } from 'zustand';
import { createPart } from './part.ts';
import { createRelay } from './relay.ts';

const setUp = () => {
  vi.useFakeTimers();
  const relay = createRelay();
  relay.setRenderer({ flush: (change) => change(), track: () => {} });
  onTestFinished(() => {
    relay.setRenderer(null);
    vi.useRealTimers();
  });
  const store = createStore(() => ({ count: 0 }));
  const heard: string[] = [];
  const parts = { panel: createPart(), marks: createPart(), stage: relay.urgent };
  const removePanel = relay.defer(parts.panel, false);
  relay.defer(parts.marks, true);
  for (const [name, part] of Object.entries(parts))
    part
      .feedOf(store)
      .subscribe((now, before) => heard.push(`${name} ${before.count}→${now.count}`));
  const change = () => store.setState(({ count }) => ({ count: count + 1 }));
  /** Acts twice in one task, as a pair does. */
  const act = async () => {
    for (const _ of [1, 2]) {
      relay.beginAction();
      change();
    }
    await Promise.resolve();
  };
  return { act, change, heard, relay, removePanel };
};

it('tells the stage once before the paint, and then its marks and the panels', async () => {
  const { act, change, heard, relay } = setUp();
  await act();
  relay.whenPainted(() => heard.push('painted'));
  expect([heard, relay.isBusy()]).toEqual([['stage 0→2'], true]);
  vi.advanceTimersByTime(50);
  expect(heard.splice(0)).toEqual(['stage 0→2', 'painted', 'marks 0→2', 'panel 0→2']);
  change();
  expect([heard.length, relay.isBusy()]).toEqual([3, false]);
});

it.each(['pointerdown', 'keydown', 'beforeinput', 'click'])(
  'brings the panels up to date before a %s reaches them',
  async (type) => {
    const { act, heard } = setUp();
    await act();
    document.body.addEventListener(type, () => heard.push('input'), { once: true });
    document.body.dispatchEvent(new Event(type));
    expect(heard.slice(-2)).toEqual(['panel 0→2', 'input']);
  },
);

it('releases the panels of a hidden page, which paints nothing', async () => {
  const { act, heard } = setUp();
  const frames = vi.spyOn(globalThis, 'requestAnimationFrame').mockReturnValue(0);
  await act();
  frames.mockRestore();
  vi.runAllTimers();
  expect(heard).toContain('panel 0→2');
});

it('does not leave a part held when it stops following', async () => {
  const { act, heard, removePanel } = setUp();
  await act();
  removePanel();
  expect(heard).toContain('panel 0→2');
});
