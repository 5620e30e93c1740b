import { describe, expect, it } from 'vitest';
import { deleteEntry, moveEntry } from '../../../session/branches/script-edits.ts';
import type { ScriptEntry } from '../../../sim/scenario/intervention.ts';
import type { Scenario } from '../../../sim/scenario/scenario.ts';
import { StableRowKeys } from './row-keys.ts';
import { scriptLines } from './script-lines.ts';

const heal: ScriptEntry = { atMicros: 400_000, intervention: { kind: 'heal' } };
const kill: ScriptEntry = { atMicros: 900_000, intervention: { kind: 'kill', node: 'n1' } };
const pause: ScriptEntry = { atMicros: 600_000, intervention: { kind: 'pause', node: 'n2' } };
const scenario: Scenario = {
  protocol: 'raft',
  seed: 1,
  nodes: 3,
  clients: [],
  script: [heal, kill],
  captions: [
    { atMicros: 0, text: 'Begins.' },
    { atMicros: 900_000, text: 'Ends.' },
  ],
  untilMicros: 2_000_000,
};
const told = (lines: ReturnType<typeof scriptLines>) =>
  lines.map((line) =>
    line.kind === 'entry' ? line.row.entry.intervention.kind : line.caption.text,
  );
const keyOf = (lines: ReturnType<typeof scriptLines>, entry: ScriptEntry) =>
  lines.find((line) => line.kind === 'entry' && line.row.entry === entry)?.key;

const keys = new StableRowKeys();

describe('the lines of a script', () => {
  it('list actions and captions in time order, including disabled ones', () => {
    expect(told(scriptLines({ scenario, off: [pause] }, keys))).toEqual([
      'Begins.',
      'heal',
      'pause',
      'kill',
      'Ends.',
    ]);
  });

  it('keep their key when earlier lines are added or removed', () => {
    const script = { scenario, off: [] };
    const before = keyOf(scriptLines(script, keys), kill);
    expect(keyOf(scriptLines(deleteEntry(script, heal), keys), kill)).toBe(before);
    expect(keyOf(scriptLines(moveEntry(script, heal, 1_500_000), keys), kill)).toBe(before);
  });

  it('have distinct keys, even if an entry appears twice', () => {
    const lines = scriptLines(
      { scenario: { ...scenario, script: [heal, heal, kill] }, off: [] },
      keys,
    );
    expect(new Set(lines.map(({ key }) => key)).size).toBe(lines.length);
  });
});
