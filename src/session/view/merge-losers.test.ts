import { expect, it } from 'vitest';
import { loadProtocol } from '../../protocols/index.ts';
import { storyRun } from '../../protocols/testing/scenario-runs.ts';
import { valuesLostInMerge } from './merge-losers.ts';

const losersIn = async (id: string, settings: string, fault: string) => {
  const run = storyRun(
    await loadProtocol(id),
    `# (ends 6 s)\nwith nodes 3${settings}\n100 ms c1 put x=tea to n1\n${fault}1100 ms c1 put x=cocoa to n1\n2 s c2 get x to n2\n2500 ms c2 put x=milk to n2\n3 s heal\n4 s c1 get x to n1`,
  );
  run.advanceTo(6_000_000);
  return [...run.records.between(0, run.eventCount)].flatMap(({ after, before, node }) =>
    before && after && node.startsWith('n')
      ? valuesLostInMerge(run, before, after).map(({ label }) => `${node} ${label}`)
      : [],
  );
};

it.each([
  ['multi-master', '', ['n1 x=cocoa']],
  ['gossip', '', ['n1 x=cocoa']],
  ['dynamo', ', W 1, versions lww', ['n1 x=cocoa']],
  ['dynamo', ', W 1', []],
])(
  'strikes out a write of %s%s only if a concurrent write replaces it',
  async (id, settings, losers) => {
    expect(await losersIn(id, settings, '1 s partition n1 c1\n')).toEqual(losers);
    expect(await losersIn(id, settings, '')).toEqual([]);
  },
);
