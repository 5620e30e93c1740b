import { expect, it } from 'vitest';
import { loadProtocol } from '../../protocols/index.ts';
import { REAL_SYSTEMS, systemSetupOf } from '../real-systems.ts';
import { keepFormerSize } from './former-size.ts';
import { readRunnableFile } from './read-file.ts';

const storyWith = (lines: string): string => `# A story (ends 1 s)\n${lines}\n`;

const read = async (text: string) => {
  const { problem, scenario } = await readRunnableFile(text, loadProtocol);
  expect(problem).toBeUndefined();
  return scenario;
};

// A name that is also a protocol's ID means the protocol.
it.each(REAL_SYSTEMS.filter(({ id, protocol }) => id !== protocol))(
  'gives $id the size that it has in the page',
  async ({ id, protocol }) => {
    const { nodes } = systemSetupOf(await loadProtocol(protocol), id);
    expect(await read(storyWith(`on ${id}`))).toMatchObject({ nodes });
  },
);

it.each([
  ['on postgresql\n0.5 s crash all', 3, 5],
  ['With a description.\non Postgres with acknowledge one\r\n0.5 s crash n2 n3', 3, 5],
  ['on mysql\n// n4 is only in a comment\n0.5 s isolate n1', 3, 5],
  ['with seed 4\non redis', 3, 5],
  ['on mongodb\n0.5 s crash n4', 5, 5],
  ['on mongodb\n0.5 s crash S5', 5, 5],
  ['on redis\n0.5 s partition n1 | n2-n5', 5, 5],
  ['on redis\nwith c1 prefers n4', 5, 5],
  ['on redis\n0.5 s crash n1 "n4 takes over."', 5, 5],
  ['on redis\nwith nodes 4', 4, 4],
  ['on redis\nwith 3 nodes', 3, 3],
  ['on redis\nwith by-hand', 3, 3],
  ['with by-hand\non redis', 3, 3],
  ['on kafka', 4, 4],
  ['on etcd', 5, 5],
  ['on primary-backup', 5, 5],
])('gives %j %d servers in a file, and %d in stored work', async (lines, nodes, storedNodes) => {
  expect(await read(storyWith(lines))).toMatchObject({ nodes });
  expect(await read(keepFormerSize(storyWith(lines)))).toMatchObject({ nodes: storedNodes });
});
