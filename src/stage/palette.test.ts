import { expect, it } from 'vitest';
import { loadProtocol } from '../protocols/index.ts';
import { storyRun } from '../protocols/testing/scenario-runs.ts';
import { Run } from '../sim/run/run.ts';
import { StageViewModelBuilder } from './stage-view.ts';

const play = async (id: string, lines: readonly string[]) =>
  storyRun(await loadProtocol(id), ['# (ends 4 s)', 'with nodes 3', ...lines].join('\n'));

const paletteAt = (run: Run, millis: number) => {
  run.seekTo(1_000 * millis);
  return new StageViewModelBuilder().build(run).palette;
};

it('tells each of many writes from the five before it, and from another key’s value', async () => {
  const values = Array.from({ length: 60 }, (_, index) => `x=${5 * index}`);
  const run = await play('send-to-all', [
    '1 ms c1 put y=kept',
    ...values.map((value, index) => `${50 * (index + 1)} ms c1 put ${value}`),
  ]);
  const { get } = paletteAt(run, 4_000);
  for (let end = 6; end <= values.length; end++)
    expect(new Set(['y=kept', ...values.slice(end - 6, end)].map(get)).size).toBe(7);
});

it('gives a set the hue of its newest element', async () => {
  const run = await play('crdt', ['1 ms c1 insert cart=tea', '1 s c1 insert cart=milk']);
  const hues = [900, 2_000].map((millis) => {
    run.seekTo(1_000 * millis);
    const { clients, palette, summary } = new StageViewModelBuilder().build(run);
    const [onCard, atServer] = [
      clients.get('c1')?.screen?.copies[0],
      summary.servers[2]?.holdings.copies[0],
    ].map((copy) => palette.get(copy?.label ?? ''));
    expect(atServer).toBe(onCard);
    return onCard;
  });
  expect(hues[0]).not.toBe(hues[1]);
});

it('keeps the hue of an initial value when a write would have the same', async () => {
  const protocol = await loadProtocol('concurrency-control');
  const { scenario } = protocol.scenarios[0];
  const run = Run.start(protocol, { ...scenario, script: [] });
  const before = paletteAt(run, 10).get('x=100');
  run.intervene({
    kind: 'operation',
    client: 'c1',
    operation: { kind: 'write(key+value)', key: 'x', value: '105' },
  });
  const { get } = paletteAt(run, 100);
  expect([get('x=100') === before, get('x=105') === before]).toEqual([true, false]);
});

it('gives rival sums different hues, which they keep when the other has gone', async () => {
  const run = await play('crdt', [
    '1 ms partition n1 c1',
    '10 ms c1 add x 6 to n1',
    '100 ms c2 add x 1 to n2',
    '1 s c2 add x 1 to n2',
  ]);
  const [six, one] = ['x=6', 'x=1'].map(paletteAt(run, 900).get);
  expect(new Set([six, one, undefined]).size).toBe(3);
  expect([90, 2_000].map((millis) => paletteAt(run, millis).get('x=6'))).toEqual([six, six]);
});
