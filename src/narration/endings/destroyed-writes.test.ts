import { expect, it } from 'vitest';
import { lostWritesOf } from '../../check/durability/run-lost-writes.ts';
import { freePlayOf } from '../../protocols/free-play.ts';
import { loadProtocol } from '../../protocols/index.ts';
import type { NodeId } from '../../sim/data/identifiers.ts';
import { seconds } from '../../sim/data/time.ts';
import { Run } from '../../sim/run/run.ts';
import { regionsFor } from '../../sim/scenario/world-regions.ts';
import { currentLeader } from '../cluster/leader.ts';
import { loadNarrator } from '../episodes/load-narrator.ts';
import { judgeRequestResult } from '../model/result.ts';
import { changeSetupWithRegions } from '../setup/change-placement.ts';
import { freePlayStartMicrosOf } from '../setup/timeouts.ts';
import { listRunStops } from '../stops/stops.ts';
import { headlineOf } from './headline.ts';
import { requestResultsOf } from './result-history.ts';

const SERVERS = ['n1', 'n2', 'n3', 'n4', 'n5'];

/** Starts five servers, of which the first three are in Virginia with the client. */
const open = async (id: string) => {
  const protocol = await loadProtocol(id);
  if (!protocol) throw new Error(`There is no protocol ${id}.`);
  const { phases } = await loadNarrator(protocol);
  const regions = regionsFor({
    ...{ n1: 'virginia', n2: 'virginia', n3: 'virginia', n4: 'dublin', n5: 'dublin' },
    ...{ c1: 'virginia', c2: 'dublin' },
  });
  const setup = changeSetupWithRegions(protocol, freePlayOf(protocol).scenario, {
    nodes: 5,
    regions,
  });
  const run = Run.start(protocol, setup);
  run.advanceTo(freePlayStartMicrosOf(protocol, setup) + seconds(1));
  return { phases, run };
};

const write = (run: Run, value: string, client = 'c1'): void => {
  run.intervene({ kind: 'operation', client, operation: { kind: 'put', key: 'x', value } });
  do run.advanceTo(run.nowMicros + 500);
  while (run.operations.at(-1)?.outcome === 'open');
};

/** Destroys servers, whose messages in flight are lost if they are silenced. */
const destroy = (run: Run, doomed: readonly NodeId[], isSilenced: boolean): void => {
  for (const from of isSilenced ? doomed : [])
    for (const to of SERVERS) if (!doomed.includes(to)) run.intervene({ kind: 'cut', from, to });
  for (const node of doomed) run.intervene({ kind: 'kill', node, destroys: true });
};

it.each([
  'raft',
  'zab',
  'multi-paxos',
  'viewstamped-replication',
  'abd',
  'primary-backup',
  'chain-replication',
  'multi-master',
  'dynamo',
])('%s calls a destroyed write lost exactly when no-lost-writes does', async (id) => {
  const losses: boolean[] = [];
  for (const [count, isSilenced, writesAgain] of [
    [1, true, true],
    [3, true, false],
    [3, true, true],
    [3, false, true],
    [5, false, false],
  ] as const) {
    const { phases, run } = await open(id);
    write(run, 'tea');
    destroy(run, SERVERS.slice(0, count), isSilenced);
    run.advanceTo(run.nowMicros + seconds(4));
    if (writesAgain) write(run, 'milk', 'c2');
    const { fate } = requestResultsOf(run, phases).get('c1#1') ?? {};
    const isLost = judgeRequestResult(fate?.result).anomaly === 'lost';
    expect(isLost, `${count} destroyed: ${fate?.text}`).toBe(lostWritesOf(run).count > 0);
    losses.push(isLost);
  }
  expect(losses.at(-1)).toBe(true);
});

it('tells the destruction of a region once, and ends Raft’s run on the loss', async () => {
  const { run } = await open('raft');
  expect(['n1', 'n2', 'n3']).toContain(currentLeader(run)?.id);
  write(run, 'tea');
  for (const message of run.world.messages())
    run.intervene({ kind: 'cut', from: message.from, to: message.to });
  run.advanceTo(run.nowMicros + 1);
  destroy(run, ['n1', 'n2', 'n3'], false);
  run.advanceTo(run.nowMicros + seconds(5));
  const captions = listRunStops(run).map(headlineOf);
  expect(captions.filter((text) => text.includes('Virginia is destroyed'))).toHaveLength(1);
  expect(captions.at(-1)).toMatch(/x=tea was acknowledged, but is lost.*assumes surviving disks/);
});
