import { expect, it } from 'vitest';
import { loadProtocol } from '../../protocols/index.ts';
import { storyRun } from '../../protocols/testing/scenario-runs.ts';
import { loadVariableReader } from '../../session/variables/load-reader.ts';
import { serverVariablesViewModel } from './view.ts';

it.each([
  ['isolate', []],
  ['crash', ['memory']],
  ['destroy', ['disk', 'memory']],
])('after "%s n1", strikes out %j', async (action, lost) => {
  const protocol = await loadProtocol('raft');
  const run = storyRun(protocol, `# (ends 600 ms)\nwith nodes 3\n500 ms ${action} n1`);
  const { boxes } = serverVariablesViewModel(
    await loadVariableReader(protocol),
    run.world.node('n1'),
    null,
  );
  expect(boxes.filter(({ isLost }) => isLost).map(({ storage }) => storage)).toEqual(lost);
});
