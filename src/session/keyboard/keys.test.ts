import { beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import { raft } from '../../protocols/raft/index.ts';
import { findCommand, readCommandContext, runCommand } from '../commands/find-command.ts';
import { usePageLayout } from '../page/layout.ts';
import { pageSession } from '../store.ts';
import { keyNameOf, type PressedKey } from './key-name.ts';

const pressed = (key: string, more: Partial<PressedKey> = {}): PressedKey => ({
  key,
  code: '',
  shiftKey: false,
  ctrlKey: false,
  metaKey: false,
  altKey: false,
  ...more,
});

const nameOf = (event: PressedKey) => keyNameOf(event, readCommandContext());

const commandOf = (event: PressedKey) => findCommand(nameOf(event) ?? '', readCommandContext());

const press = (key: string, more: Partial<PressedKey> = {}): void => {
  const event = pressed(key, more);
  runCommand(commandOf(event)!, nameOf(event)!, readCommandContext());
};

const state = () => pageSession.store.getState();

beforeEach(() => {
  pageSession.open(
    raft,
    { protocol: 'raft', seed: 3, nodes: 3, clients: [{}], script: [], untilMicros: 5_000_000 },
    1_000_000,
    { isPausePressed: true },
  );
});

describe('the name of a key', () => {
  it('leaves keys with a modifier to the browser', () => {
    expect(nameOf(pressed('r', { ctrlKey: true }))).toBeNull();
    expect(nameOf(pressed('l', { metaKey: true }))).toBeNull();
  });

  it('recognises a key with and without Caps Lock', () => {
    expect([nameOf(pressed('K')), nameOf(pressed('k'))]).toEqual(['K', 'K']);
  });

  it('recognises the key-event shortcuts whatever character Shift produces', () => {
    const next = commandOf(pressed('>', { shiftKey: true, code: 'Period' }));
    expect(next?.keys).toEqual(['Shift+.']);
    expect(commandOf(pressed(':', { shiftKey: true, code: 'Period' }))).toBe(next);
    expect(commandOf(pressed('.', { code: 'Period' }))?.keys).toEqual(['.']);
  });
});

describe('by keyboard alone', () => {
  it('a node is selected, crashed and restarted', () => {
    press('2');
    expect(state().selection).toEqual({ kind: 'node', id: 'n2' });
    expect(state().announcement).toMatch(/^n2 selected: /);
    press('k');
    expect(state().run?.world.node('n2').status).toBe('down');
    press('k');
    expect(state().run?.world.node('n2').status).toBe('up');
  });

  it('with nothing selected, the leader is crashed', () => {
    pageSession.seekTo(1_000_000);
    press('k');
    expect(state().run?.scenario.script.map(({ intervention }) => intervention)).toEqual([
      { kind: 'kill', node: 'n3' },
    ]);
  });

  it('a shortcut that needs a selection explains what is missing', () => {
    press('i');
    expect(state().announcement).toContain('Select a node first');
    press('x');
    expect(state().announcement).toContain('Select a message first');
    press('9');
    expect(state().announcement).toBe('There is no node number 9.');
    expect(state().run?.scenario.script).toEqual([]);
  });

  it('messages in flight are selected in turn and dropped', () => {
    while (state().run?.world.messages().length === 0) pageSession.stepForward();
    press('m');
    const first = state().selection;
    expect(first?.kind).toBe('message');
    press('x');
    expect(state().run?.scenario.script.map(({ intervention }) => intervention.kind)).toEqual([
      'drop',
    ]);
  });

  it('a node is isolated and every link healed', () => {
    press('1');
    press('i');
    expect(state().run?.world.isCut('n1', 'n2')).toBe(true);
    press('h');
    expect(state().run?.world.isCut('n1', 'n2')).toBe(false);
  });

  it('the timer shown in a node’s ring is fired', () => {
    const follower = ['n1', 'n2', 'n3'].find((id) =>
      state()
        .run?.world.node(id)
        .timers.some(({ name }) => name === raft.ringTimer),
    );
    pageSession.select({ kind: 'node', id: follower ?? '' });
    press('f');
    expect(state().run?.scenario.script[0]?.intervention).toEqual({
      kind: 'fireTimer',
      node: follower,
      timer: raft.ringTimer,
    });
  });

  it('a write goes to the selected node at once', () => {
    press('2');
    press('w');
    expect(state().run?.scenario.script.at(-1)?.intervention).toMatchObject({
      kind: 'operation',
      to: 'n2',
    });
  });

  it('Shift opens the form for a custom write', () => {
    press('3');
    press('W', { shiftKey: true });
    expect(state().draft).toEqual({ kind: 'write', asked: { client: null, server: 'n3' } });
    press('Escape');
    expect(state().draft).toBeNull();
    press('Escape');
    expect(state().selection).toBeNull();
  });

  it('three presses change the speed tenfold in either direction', () => {
    pageSession.setSpeed(0.1);
    for (let each = 0; each < 3; each++) press('+');
    expect(state().speed).toBeCloseTo(1);
    for (let each = 0; each < 3; each++) press('-');
    expect(state().speed).toBeCloseTo(0.1);
  });

  it('the view is zoomed, panned and reset', () => {
    press('z');
    const { scale, x } = state().camera;
    expect(scale).toBeGreaterThan(1);
    press('ArrowRight', { shiftKey: true });
    expect(state().camera.x).toBeGreaterThan(x);
    expect(commandOf(pressed('Z', { shiftKey: true }))?.label).toBe('Zoom out');
    press('0');
    expect(state().camera.scale).toBe(1);
  });

  it('the camera never changes the scenario, and resets for another scenario', () => {
    const before = state().run?.scenario;
    press('z');
    expect(state().run?.scenario).toBe(before);
    if (before !== undefined) pageSession.open(raft, before, 0, { isPausePressed: true });
    expect(state().camera.scale).toBe(1);
  });
});

it.each([
  ['Russian', 'я', { code: 'KeyZ', ctrlKey: true }, 'Ctrl+Z'],
  ['Russian', 'Ц', { code: 'KeyW', shiftKey: true }, 'Shift+W'],
  ['Russian', 'ю', { code: 'Period' }, '.'],
  ['Greek', 'Ζ', { code: 'KeyZ', metaKey: true, shiftKey: true }, 'Ctrl+Shift+Z'],
  ['Arabic', 'لا', { code: 'KeyB' }, 'B'],
  ['Hindi', 'ै', { code: 'KeyW' }, 'W'],
  ['Hebrew', "'", { code: 'KeyW' }, 'W'],
  ['French', 'z', { code: 'KeyW', ctrlKey: true }, 'Ctrl+Z'],
  ['French', '.', { code: 'Comma', shiftKey: true }, '.'],
  ['German', 'y', { code: 'KeyZ', ctrlKey: true }, null],
])('reads the %s key %s', (_, key, more, name) => expect(nameOf(pressed(key, more))).toBe(name));

it.each([
  [':', 'Period'],
  ['ç', 'Period'],
  ['ю', 'Period'],
  ['и', 'KeyB'],
])('blanks the screen when a remote’s key arrives as %s', (key, code) => {
  onTestFinished(() => usePageLayout.setState({ isPresenting: false }));
  usePageLayout.setState({ isPresenting: true });
  expect(commandOf(pressed(key, { code }))?.label).toBe('Blank the screen');
});
