import { expect, it } from 'vitest';
import { readHistory } from '../../check/recorded/read-history.ts';
import { loadProtocol } from '../../protocols/index.ts';
import { formatScenario } from './file.ts';
import { fileProblemText, lineText, readRunnableFile } from './read-file.ts';

const read = (lines) => readRunnableFile(`# Test (ends 1 s)\n${lines}`, loadProtocol);
const noticesOf = async (lines) => (await read(lines)).notices.map(lineText);

it.each([
  [
    'on redis\nwith nodes 3, minInSync 3',
    'Line 3: "minInSync" has no effect while "failover" is election. Remove it, or set "failover" to controller.',
  ],
  ['on redis\nwith nodes 3, min.insync.replicas=2', expect.stringContaining('"minInSync" has no')],
  ['on kafka\nwith nodes 3', expect.stringContaining('The last server is the controller')],
  ['on kafka\n0.5 s crash n4', expect.stringContaining('The last server is the controller')],
  ['on redis\n0.5 s crash n1, wipe n1', expect.stringContaining('Unlike in Redis')],
  ['on etcd\n0.5 s c1 administer members n1 n2', expect.stringContaining('raft/catch-up-first')],
  ['on raft\nwith snapshotAfter 2', expect.stringContaining('while "snapshots" is off')],
  [
    'on redis\n0.5 s crash n4',
    'Line 2: This story names a server beyond n3, so it has 5 servers, whereas Redis with Sentinel has 3 in the simulator. Write "with nodes 3" or "with nodes 5" to choose.',
  ],
])('warns about %j', async (lines, notice) => {
  expect(await noticesOf(lines)).toEqual([notice]);
});

it.each([
  'on kafka\nwith minInSync 3',
  'on kafka\nwith failover election',
  'on redis',
  'on etcd',
  'on redis\nwith nodes 5',
  'on redis\nwith nodes 3, failover order',
  'on raft\nwith snapshotAfter 2\nwith snapshots on',
  'on primary-backup\nwith by-hand',
])('has no warning about %j', async (lines) => {
  expect(await noticesOf(lines)).toEqual([]);
});

it('warns about the same setting in JSON', async () => {
  const { scenario } = await read('on raft\nwith snapshotAfter 7');
  const { notices } = await readRunnableFile(formatScenario(scenario), loadProtocol);
  expect(notices.map(lineText)).toEqual([expect.stringContaining('"snapshotAfter" has no effect')]);
});

it('says that Redis’s min-replicas-to-write is not modelled', async () => {
  const { problem } = await read('on redis\nwith nodes 3, min-replicas-to-write 1');
  expect(fileProblemText(problem)).toContain('min-replicas-to-write is not modelled');
});

it.each([
  ['on mongodb\nwith arbiters 1', 'Arbiters are not modelled'],
  ['on kafka\nwith replication.factor=3', 'every broker has a replica'],
])('explains the missing setting in %j', async (lines, text) => {
  expect(fileProblemText((await read(lines)).problem)).toContain(text);
});

it('says that a drawing of a queue is not a register', () => {
  expect(() => readHistory('--|q.enq(a)|--', null)).toThrow('only registers are supported');
});
