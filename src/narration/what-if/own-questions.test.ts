import { describe, expect, it } from 'vitest';
import { freePlayOf } from '../../protocols/free-play.ts';
import { loadProtocol } from '../../protocols/index.ts';
import { Run } from '../../sim/run/run.ts';
import { changeSetup } from '../setup/setup.ts';
import { findDecidingStepCaption } from './deciding-step.ts';
import { fillWhatIfTable } from './fill-table.ts';
import { planWhatIfTable } from './plan-table.ts';
import { serversOf } from './plots/attempt.ts';
import { decodeQuestion, loadWhatIfTables } from './question.ts';
import { whatIfCellsOf, whatIfTableRequestOf } from './table.ts';

const ask = async (id, question, changes = {}, answer = fillWhatIfTable) => {
  const protocol = await loadProtocol(id);
  const setup = changeSetup(protocol, freePlayOf(protocol).scenario, changes);
  return answer(
    protocol,
    whatIfTableRequestOf(
      protocol,
      setup,
      decodeQuestion(question),
      await loadWhatIfTables(protocol),
    ),
  );
};

/** Lists each row's outcomes, worst first. `!` marks one that must be so. */
const outcomesOf = ({ rows }) =>
  rows.map(({ cells }) =>
    cells
      .map(
        ({ reason, results }) =>
          [...new Set(results.map(({ outcome }) => outcome))].join('/') + (reason?.must ? '!' : ''),
      )
      .join(' '),
  );

/** The papers' results, and a rule on which the table depends unless that is one of its axes. */
const EXPECTED = [
  // Strict quorums overlap exactly if R + W > 3, and sloppy ones only if R + W exceeds all 5 servers.
  [
    'dynamo',
    'stale-read',
    [
      'damage damage done!',
      'damage done! done!',
      'done! done! done!',
      'damage damage damage',
      'damage damage damage',
      'damage damage done',
    ],
    'stand-in',
  ],
  // Only a pause between the last check and the write's arrival loses an update.
  [
    'leases',
    'pause',
    ['both! both', 'both! both', 'both! both', 'both! damage', 'both! damage/both', 'both! both'],
    'expiry',
  ],
  [
    'paxos',
    'second-proposer',
    [
      'second/first second/first second/first second/first',
      'second/first',
      'second/first second/first first! first!',
      'first!',
      'first!',
      'second/first',
    ],
    'adopt-accepted',
  ],
  // Among five or six replicas, two quorums of four share three or two.
  [
    'pbft',
    'liars',
    ['done! damage', 'done! blocked', 'done! damage', 'done! done!'],
    'prepare-quorum',
  ],
  [
    'byzantine-generals',
    'liars',
    ['damage done!', 'done! damage', 'done! damage', 'done! done!'],
    'majority',
  ],
  [
    'bracha-broadcast',
    'liars',
    ['damage damage', 'done! damage', 'done! done', 'done! done!'],
    'echo-quorum',
  ],
  ['multi-master', 'both-sides', ['diverged! damage!', 'diverged! both!'], 'anti-entropy'],
  [
    'crdt',
    'both-sides',
    [
      'diverged! both!',
      'diverged! damage!',
      'diverged! both!',
      'diverged! both!',
      'diverged! damage!',
    ],
    'entry-per-replica',
  ],
  [
    'two-phase-commit',
    'second-crash',
    ['undone! undone! blocked!', 'blocked!', 'blocked! blocked! done!'],
    'no-unilateral-abort',
  ],
  [
    'two-phase-commit',
    'partition',
    ['refused! refused!', 'blocked! refused!', 'blocked! done!'],
    'no-unilateral-abort',
  ],
  [
    'three-phase-commit',
    'second-crash',
    [
      'undone! undone! refused!',
      'refused!',
      'refused! refused! done!',
      'done!',
      'done! done! done!',
    ],
    'pre-commit-first',
  ],
  [
    'three-phase-commit',
    'partition',
    ['refused! refused!', 'refused! refused!', 'damage! blocked', 'done! blocked', 'done! done'],
    'majority',
  ],
  [
    'raft',
    'crashes',
    [
      'done! blocked! blocked!',
      'done! blocked! blocked!',
      'done! done! blocked!',
      'done! done! done!',
    ],
    'majority',
  ],
  ['raft', 'minority', ['second! second!', 'second! second!', 'first! first'], 'majority'],
];

describe.each(EXPECTED)('the table of %s about %s', (id, question, expected, rule) => {
  it('has the paper’s results', async () => {
    expect(outcomesOf(await ask(id, question))).toEqual(expected);
  });

  it(`changes without the rule ${rule}, and claims nothing`, async () => {
    const table = await ask(id, question, { rulesOff: [`${id}/${rule}`] });
    expect(outcomesOf(table)).not.toEqual(expected.map((row) => row.replaceAll('!', '')));
    expect(whatIfCellsOf(table).filter(({ reason }) => reason)).toEqual([]);
  });
});

describe('the hard timing', () => {
  it.each(['multi-paxos', 'zab'])('loses an entry of %s that reached one follower', async (id) => {
    expect(outcomesOf(await ask(id, 'crash.nothing'))[0]).toMatch(
      /^undone! (undone|second)\/done done! done!$/,
    );
  });

  it.each(['lose.read', 'isolate.read.a_replica', 'restart.read.a_replica'])(
    'finds Dynamo’s stale read in %s',
    async (question) => {
      const table = await ask('dynamo', question, { parameters: { R: 1, W: 1 } });
      expect(whatIfCellsOf(table)[0].results[0].outcome).toBe('damage');
    },
  );

  it('tries at most four runs for a cell of a large cluster', async () => {
    const table = await ask('raft', 'crash.nothing', { nodes: 11 }, planWhatIfTable);
    expect(Math.max(...whatIfCellsOf(table).map(({ attempts }) => attempts.length))).toBe(4);
  });
});

it.each([
  ['paxos', 'second-proposer', 'ACCEPT', '"A"'],
  ['raft', 'crash.nothing', 'AppendEntries', '"x"'],
])(
  'puts the value on the disks that a column of %s names, before the fault',
  async (id, question, message, value) => {
    const { rows } = await ask(id, question, {}, planWhatIfTable);
    const protocol = await loadProtocol(id);
    const holders = rows
      .find(({ label }) => label === `Sending ${message}`)
      .cells.map(({ attempts }) => {
        const { scenario } = attempts[0].play([]);
        const run = Run.start(protocol, scenario);
        run.advanceTo(scenario.script.at(-1).atMicros - 1);
        return serversOf(scenario).filter((node) =>
          JSON.stringify(run.world.node(node).durable).includes(value),
        ).length;
      });
    expect(holders).toEqual([1, 2, 3, 5]);
  },
);

it.each([
  ['fast-paxos', 'rival.nothing', -1, { label: 'Collision' }],
  ['generalized-paxos', 'rival.nothing', -1, { label: 'Collision' }],
  ['send-to-all', 'rival.nothing', -1, { tone: 'bad' }],
  ['spanner', 'stale-read', 1, { outcome: 'done' }],
  ['spanner', 'stale-read', 2, { outcome: 'damage' }],
  ['spanner', 'stale-read', 4, { outcome: 'damage' }],
  ['cops', 'both-sides', 1, { outcome: 'damage', tone: 'caution' }],
  ['cops', 'both-sides', 3, { outcome: 'diverged', tone: 'bad' }],
  ['bracha-broadcast', 'liars', 3, { detail: 'Integrity' }],
])('shows the lesson of %s about %s in cell %i', async (id, question, index, result) => {
  expect(whatIfCellsOf(await ask(id, question)).at(index).results[0]).toMatchObject(result);
});

it('finds the step that decided a case', async () => {
  const [, { reason, results }] = whatIfCellsOf(await ask('two-phase-commit', 'crash.nothing'));
  const request = { steps: reason.steps, trial: results[0].trials[0] };
  expect(await findDecidingStepCaption(await loadProtocol('two-phase-commit'), request)).toMatch(
    /not voted/,
  );
});
