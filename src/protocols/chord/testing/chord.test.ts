import { describe, expect, it } from 'vitest';
import { judgeRun } from '../../../check/run/judge-run.ts';
import type { Run } from '../../../sim/run/run.ts';
import { describedIn, libraryRun, serversOf, storyRun } from '../../testing/scenario-runs.ts';
import { chord } from '../index.ts';
import { ringInvariants } from '../properties/properties.ts';

const play = (text: string): Run => storyRun(chord, `# (ends 6 s)\n${text}`);

const fieldOf = (run: Run, node: string, field: string) =>
  describedIn(run, node).fields.find(({ name }) => name === field)?.value;

const sentIn = ({ records }: Run, type: string) =>
  [...records].flatMap(({ sent }) => sent).filter(({ message }) => message.type === type);

const answersIn = ({ operations }: Run) => operations.map(({ result }) => Number(result?.value));

describe('an exam question', () => {
  it('gives the finger tables and owners of the paper’s ring of three', () => {
    const run = play(`with by-hand, bits 3, identifiers 0 1 3
      10 ms c1 lookup 1 to n3, c2 lookup 2 to n1, c3 lookup 6 to n2, c4 lookup 11 to n3`);
    expect(['n1', 'n2', 'n3'].map((node) => fieldOf(run, node, 'fingers'))).toEqual([
      '1 3 0',
      '3 3 0',
      '0 0 0',
    ]);
    expect(answersIn(run)).toEqual([1, 3, 0, 3]);
  });

  it('takes key 54 from node 8 through nodes 42 and 51', () => {
    const run = libraryRun(chord, 'first-visit');
    expect(sentIn(run, 'found')[0]?.message).toMatchObject({
      successor: 56,
      lookup: { path: [8, 42, 51] },
    });
  });

  it('gives the paths of lookups that wrap around, with keys written as in the paper', () => {
    const run = play(`with by-hand, bits 5, identifiers 1 4 9 11 14 18 20 21 28
      10 ms c1 lookup K26 to n1, c2 lookup k12 to n9`);
    expect(answersIn(run)).toEqual([28, 14]);
    expect(['n1', 'n9'].map((node) => fieldOf(run, node, 'last lookup'))).toEqual([
      '1 18 20 21',
      '28 4 9 11',
    ]);
  });

  it('gives the tables of the paper’s Figure 5 after node 6 joins', () => {
    const run = play('with even, bits 3, identifiers 0 1 3 6, outsiders 1\n10 ms c1 join to n4');
    expect(['n1', 'n2', 'n3', 'n4'].map((node) => fieldOf(run, node, 'fingers'))).toEqual([
      '1 3 6',
      '3 3 6',
      '6 6 0',
      '0 0 3',
    ]);
    expect(['n1', 'n4'].map((node) => fieldOf(run, node, 'keys'))).toEqual(['(6, 0]', '(3, 6]']);
  });

  it.each(['32, 5, 20', '"32, 5, 20"', '[32, 5, 20]', '32,5,20', '32 5 20'])(
    'may list its identifiers as %s',
    (list) => {
      const run = play(`with by-hand, identifiers ${list}, bits 7`);
      expect([run.scenario.nodes, fieldOf(run, 'n1', 'successors')]).toEqual([3, '5 20']);
    },
  );

  it.each([
    ['identifiers 1 8 64', 'The identifier 64 does not fit in 6 bits'],
    ['identifiers 1 8 8', 'Two servers have the identifier 8'],
    ['identifiers 1 8 x', 'Give identifiers as whole numbers'],
    ['identifiers 1 8, nodes 3', 'There are 2 identifiers for 3 servers'],
    ['bits 3, nodes 9', 'There are 8 identifiers for 9 servers'],
    ['nodes 3, outsiders 3', 'No server starts in the ring'],
  ])('is refused with "%s"', (settings, message) => {
    expect(() => play(`with ${settings}`)).toThrow(message);
  });
});

describe('in a full ring of N = 16 nodes', () => {
  const keys = Array.from({ length: 16 }, (_, key) => key);
  const lookUpAll = (settings: string): Run =>
    play(`with by-hand, bits 4, nodes 16, ${settings}
      ${keys.map((key) => `${10 + 300 * key} ms c1 lookup ${key} to n1`).join('\n')}`);

  it.each([
    ['½ log₂ N with fingers', 'fingers on', 2],
    ['(N − 1)/2 without', 'fingers off', 7.5],
  ])('the mean number of hops is %s', (_, settings, mean) => {
    const run = lookUpAll(settings);
    expect(answersIn(run)).toEqual(keys);
    expect(sentIn(run, 'findSuccessor').length / 16).toBe(mean);
  });
});

it('does not multiply a lookup at every hop when messages are duplicated', () => {
  const run = play(`with by-hand, bits 4, nodes 8, fingers off, duplication 1
    10 ms c1 lookup 0 to n2`);
  const answers = sentIn(run, 'found').filter(({ copy }) => copy === 0);
  // One answer for each copy of the client's request.
  expect(answers.map(({ message }) => message.lookup.path.length)).toEqual([7, 7]);
});

it('sends three messages in a round of a stable ring', () => {
  const run = play('with by-hand, nodes 6\n10 ms c1 stabilize to n1');
  const sent = [...run.records].flatMap(({ sent }) => sent.map(({ message }) => message.type));
  expect(sent).toEqual(['request', 'reply', 'getPointers', 'pointers', 'notify']);
});

it('grows from one node to the pointers and fingers of a ring that started whole', () => {
  const ring = 'with even, identifiers 21 8 42 32 1';
  const grown = play(`${ring}, outsiders 4
    10 ms c1 join to n2, c2 join to n3, c3 join to n4, c4 join to n5`);
  const whole = play(`${ring}, by-hand`);
  for (const node of ['n1', 'n2', 'n3', 'n4', 'n5'])
    expect(describedIn(grown, node).fields).toEqual(describedIn(whole, node).fields);
  expect(grown.broken).toEqual([]);
});

it.each([
  ['r − 1 adjacent crashes', '100 ms crash n2 n3'],
  ['a restart before the crash is noticed', '100 ms crash n2\n101 ms restart n2'],
])('repairs the ring after %s', (_, script) => {
  const run = play(`with even, nodes 6, successors 3\n${script}`);
  expect(run.broken).toEqual([]);
  expect(judgeRun(run, { properties: ['chord/stabilises'] })).toMatchObject([
    { holds: true, promised: true },
  ]);
});

const invariants = ringInvariants.map(({ id }) => id);
const statusesOf = (run: Run, properties: readonly string[]) =>
  judgeRun(run, { properties }).map(({ status }) => status);

it.each([
  ['a healthy network', 'seed 1'],
  ...[1, 2, 3].map((seed) => [`5% loss, with seed ${seed}`, `loss 0.05, seed ${seed}`]),
  ['two regions', 'nodes 6, regions a n1 n2 n3 c1 | b n4 n5 n6'],
])('keeps one ordered ring and answers a lookup on %s', (_, settings) => {
  const run = play(`with ${settings}\n4 s c1 lookup 50 to n1`);
  const properties = [...invariants, 'chord/lookups-finish'];
  expect(statusesOf(run, properties)).toEqual(properties.map(() => 'holds'));
});

it('has no evidence for its invariants if every server crashes at once', () => {
  expect(statusesOf(play('with nodes 4\n0 ms crash n1 n2 n3 n4'), invariants)).not.toContain(
    'holds',
  );
});

it('promises an answer to a lookup after a crash, but not to one that a crash interrupts', () => {
  const withCrash = (script: string) =>
    judgeRun(
      play(`with even, identifiers 8 24 40 48 56, successors 3, timeout 10 s
      100 ms c1 lookup 54 to n1
      ${script}`),
      { properties: ['chord/lookups-finish'] },
    )[0];
  expect(withCrash('99 ms crash n3')).toMatchObject({ status: 'holds', promised: true });
  expect(withCrash('99 ms crash n4\n135 ms crash n3')).toMatchObject({
    status: 'violated',
    promised: false,
  });
});

it('corrects the fingers after a join and a crash', () => {
  const run = play('with even, nodes 8, outsiders 1\n10 ms c1 join to n8\n1 s crash n4');
  expect(statusesOf(run, ['chord/fingers-converge'])).toEqual(['holds']);
});

it('names the assumption that r adjacent crashes break', () => {
  const properties = ['chord/at-least-one-ring'];
  expect(judgeRun(libraryRun(chord, 'failures'), { properties })).toMatchObject([
    { holds: false, promised: false, assumption: expect.stringContaining('whole successor list') },
  ]);
});

describe('a timeout that ends after its node has crashed and joined again', () => {
  // Node 20 still points to node 24 and queries it while it is down. Node 24 rejoins through node 14.
  const afterRejoin = (crashes: string) => {
    const run =
      play(`with by-hand, identifiers 14 24 34 44 54 60 20, outsiders 1, answerTimeout 200 ms
      10 ms c1 join to n7
      100 ms crash n2
      110 ms c1 stabilize to n1
      400 ms c1 stabilize to n7
      430 ms restart n2
      ${crashes}`);
    const notes = [...run.records].flatMap(({ effects, node }) =>
      effects.flatMap(({ id, kind }) => (kind === 'note' ? `${node} ${id}` : [])),
    );
    expect(notes.filter((each) => /n2 joined|n7 drop/.test(each)).slice(0, 2)).toEqual([
      'n2 joined',
      'n7 drop-successor',
    ]);
    return judgeRun(run, { properties: ['chord/connected-appendages'] })[0];
  };

  it('is not a false timeout, so a later violation names its real cause', () => {
    expect(afterRejoin('1 s crash n5 n6').assumption).toContain('whole successor list');
  });

  it('leaves a list without a running member if the other entry fails before it', () => {
    expect(afterRejoin('600 ms crash n3')).toMatchObject({
      holds: false,
      promised: false,
      assumption: expect.stringContaining('whole successor list'),
    });
  });
});

it('names a false timeout if a running successor is dropped', () => {
  const properties = ['chord/at-most-one-ring'];
  expect(judgeRun(libraryRun(chord, 'partition'), { properties })).toMatchObject([
    { holds: false, promised: false, assumption: expect.stringContaining('false timeout') },
  ]);
});

it('says that the ring has a gap after a crash only until stabilisation has closed it', () => {
  const run = play('1 s crash n2');
  const abilityAt = (micros: number) => {
    run.seekTo(micros);
    const live = serversOf(run)
      .map((id) => run.world.node(id))
      .filter(({ status }) => status === 'up');
    const states = live.map(({ state }) => state);
    return chord.describePart(live.length, run.scenario.nodes, states).able;
  };
  expect([abilityAt(1_000_001), abilityAt(5_000_000)]).toEqual(['partly', true]);
});
