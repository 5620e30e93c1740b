import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { createTypeChecker } from '../../panels/editor/type-checker.ts';
import { freePlayOf } from '../../protocols/free-play.ts';
import { seconds } from '../../sim/data/time.ts';
import { Run } from '../../sim/run/run.ts';
import { serverIds } from '../../sim/world/nodes.ts';
import { huntGuarantees, loadSource } from './machines.testing.ts';

const GUIDE = readFileSync('src/panels/author/code/guide.md', 'utf8');
/** The blocks of code in the editor's Guide, which together are one file. */
const SOURCE = [...GUIDE.matchAll(/^```\n(.*?)^```$/gms)].map(([, code]) => code).join('\n');

it('has no type errors in the Guide’s machine', async () => {
  expect(await createTypeChecker('kit').findErrors(SOURCE)).toEqual([]);
});

it('elects one of five servers with the Guide’s machine, and never two', async () => {
  const protocol = await loadSource(SOURCE);
  const run = Run.start(protocol, freePlayOf(protocol).scenario);
  run.advanceTo(seconds(1));
  const states = serverIds(run.scenario).map((id) => run.world.node(id).state.context.stateValue);
  expect(states).toHaveLength(5);
  expect(states.filter((state) => state === 'leader')).toHaveLength(1);
  expect(huntGuarantees(protocol, 20)).toBeNull();
});
