import { expect, it } from 'vitest';
import {
  listFailureCases,
  prepareFailureTrials,
  runFailureTrials,
} from '../../narration/failures.ts';
import { loadBasicNarrator } from '../../narration/index.ts';
import {
  changeSetupKeepingLeaderRegion,
  explainThreeRegionAdjustment,
  serverRegionsOf,
} from '../../narration/setup.ts';
import { loadProtocol } from '../../protocols/index.ts';
import { systemNotesOf } from '../../scenario/real-system-notes.ts';
import { REAL_SYSTEMS, systemSetupOf } from '../../scenario/real-systems.ts';
import { leaderChoicesOf, regionChoicesOf } from './region-choices.ts';

/*
 * The tables that the systems' documentation implies, model-labelled. The leader is in Virginia, and a row gives the
 * cells of users in Virginia and Dublin: `w` and `r` if they can write and read, and `L` if a saved write can be lost.
 * A missing row is `wr wr`. `stale` says when a read can miss a saved write.
 */

// The side with a majority goes on, and the other stops.
const MAJORITY = { 'Virginia cut-off': '- wr', 'Dublin cut-off': 'wr -' };
// Replication is asynchronous, standbys answer reads, and the database does not fail over by itself.
const MANUAL = {
  stale: 'always',
  'Virginia destroyed': 'rL rL',
  'Virginia cut-off': 'wr r',
  'Dublin cut-off': 'wr r',
};

const EXPECTED = {
  mysql: MANUAL,
  postgresql: MANUAL,
  // Its manual allows a stale read at a former primary. These runs find none, which the table's note admits.
  mongodb: { ...MAJORITY, stale: 'never' },
  // A committed record survives with any in-sync replica. A cut-off leader still serves what it has.
  kafka: { ...MAJORITY, stale: 'in a partition', 'Virginia cut-off': 'r wr' },
  // Sentinel fails over, and does not guarantee to keep acknowledged writes.
  redis: {
    stale: 'always',
    'Virginia destroyed': 'wrL wrL',
    'Virginia cut-off': 'wrL wrL',
    'Dublin cut-off': 'wr r',
  },
  zookeeper: { ...MAJORITY, stale: 'always' },
  etcd: { ...MAJORITY, stale: 'never' },
  chubby: { ...MAJORITY, stale: 'never' },
  // With a replica in each region, QUORUM is any two regions.
  cassandra: { ...MAJORITY, stale: 'never' },
  // Fallback nodes keep both sides available, and siblings keep both sides' writes.
  riak: { stale: 'in a partition' },
};

const choose = (protocol, scenario, choicesOf, label) =>
  changeSetupKeepingLeaderRegion(
    protocol,
    scenario,
    choicesOf(protocol, scenario)
      .find((each) => each.label === label)
      .findChanges(),
  );

const place = async (id) => {
  const protocol = await loadProtocol(REAL_SYSTEMS.find((each) => each.id === id).protocol);
  return [
    protocol,
    choose(protocol, systemSetupOf(protocol, id), regionChoicesOf, 'Three regions'),
  ];
};

const formatCell = ({ harms, service }) =>
  [
    service.writeMicros && 'w',
    service.readMicros && 'r',
    harms.some(({ kind }) => kind !== 'stale') ? 'L' : '',
  ].join('') || '-';

it.each(REAL_SYSTEMS.filter((each) => !systemNotesOf(each).withdrawn))(
  'gives $name its documented table',
  async ({ id }) => {
    const [protocol, scenario] = await place(id);
    const trialSetup = prepareFailureTrials(
      protocol,
      (await loadBasicNarrator(protocol)).phases,
      scenario,
    );
    const rows = listFailureCases(trialSetup.setup, 'region').map((failure) =>
      runFailureTrials(trialSetup, failure),
    );
    const stale = rows.find(({ cells }) =>
      cells.some(({ harms }) => harms.some(({ kind }) => kind === 'stale')),
    );
    const table = rows.map(({ cells, failure }) => [
      `${failure.name} ${failure.kind}`,
      cells.map(formatCell).join(' '),
    ]);
    expect({
      ...Object.fromEntries(table.filter(([, cells]) => cells !== 'wr wr')),
      stale: stale ? { none: 'always', 'cut-off': 'in a partition' }[stale.failure.kind] : 'never',
    }).toEqual(EXPECTED[id]);
    const [virginia, , california] = rows.slice(1).map(({ cells }) => cells[0].service);
    expect(virginia.awaitsOperator ?? false).toBe(EXPECTED[id] === MANUAL);
    if (id === 'cassandra')
      expect(california).toMatchObject({ readMicros: 75_000, timeoutMicros: 375_000 });
  },
);

it('gives a ring six servers and a controller a fourth site, which it keeps', async () => {
  expect(explainThreeRegionAdjustment(...(await place('cassandra')))).toContain('six servers, so');
  const [protocol, placed] = await place('kafka');
  const moved = choose(protocol, placed, leaderChoicesOf, 'Dublin');
  expect(serverRegionsOf(moved)).toEqual(['dublin', 'california', 'virginia', 'saopaulo']);
  expect(explainThreeRegionAdjustment(protocol, moved)).toContain('a fourth site');
});
