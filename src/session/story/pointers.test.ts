import { describe, expect, it } from 'vitest';
import { raft } from '../../protocols/raft/index.ts';
import { Run } from '../../sim/run/run.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { highlightedLogCells, highlightedPanel, storyHighlightsAt } from './pointers.ts';

const scenario: Scenario = {
  protocol: 'raft',
  seed: 1,
  nodes: 3,
  clients: [],
  script: [],
  untilMicros: 1_000_000,
  captions: [
    {
      atMicros: 100_000,
      text: 'Look.',
      points: [
        { kind: 'cell', node: 'n1', index: 2 },
        { kind: 'cell', node: 'n1', index: 4 },
        { kind: 'panel', panel: 'logs' },
      ],
    },
  ],
};

const at = (micros: number) => {
  const run = Run.start(raft, scenario);
  run.advanceTo(micros);
  return { run, revision: 0 };
};

describe('a story’s highlight', () => {
  it('is shown at its stop, but not before or after', () => {
    expect(storyHighlightsAt(at(100_000))).toBe(scenario.captions?.[0]?.points);
    expect(storyHighlightsAt(at(99_999))).toEqual([]);
    expect(storyHighlightsAt(at(100_001))).toEqual([]);
  });

  it('applies to log cells and panels', () => {
    expect(highlightedLogCells(at(100_000), 'n1')).toBe('2 4');
    expect(highlightedLogCells(at(100_000), 'n2')).toBe('');
    expect(highlightedPanel(at(100_000))).toBe('logs');
    expect(highlightedPanel(at(0))).toBeNull();
  });
});
