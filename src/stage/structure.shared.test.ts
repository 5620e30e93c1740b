import { expect, it } from 'vitest';
import type { SharedTests } from '../protocols/testing/every-folder/shared-runs.ts';
import type { Run } from '../sim/run/run.ts';
import { StageViewModelBuilder } from './stage-view.ts';
import { quorumSystemToShow } from './structure.ts';
import { openWithServers } from './testing/twenty-writes.ts';

export const appliesTo = (protocol) => protocol.structure !== undefined;

const shown = (run: Run) => quorumSystemToShow(run, new StageViewModelBuilder().build(run));

export const tests: SharedTests = (protocol) => {
  it('shows its structure at every size, until the first action', () => {
    const runs = [2, 3, 4, 5, 7].flatMap((nodes) => openWithServers(protocol, nodes) ?? []);
    expect(runs).not.toEqual([]);
    for (const run of runs) {
      const { groups, intersects } = shown(run);
      for (const { lines, members, title } of groups) {
        expect([title, ...lines].join()).not.toMatch(/undefined|NaN|Infinity/);
        expect(members).not.toEqual([]);
        expect(run.world.nodeIds).toEqual(expect.arrayContaining(members));
      }
      if (intersects)
        expect(groups[0].members.some((id) => groups[1].members.includes(id))).toBe(true);
      run.intervene({ kind: 'kill', node: 'n2' });
      expect(shown(run)).toBeUndefined();
    }
  });
};
