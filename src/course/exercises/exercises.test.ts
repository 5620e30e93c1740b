import { describe, expect, it } from 'vitest';
import { replayLink } from '../../scenario/testing/replay-link.ts';
import { hashOf } from '../../sim/run/fingerprint.ts';
import { isSoak } from '../../sim/testing/soak.ts';
import { isCorrect, markExercise, responseProblem } from './exercise.ts';
import { exerciseKinds, generateExercise } from './library.ts';
import { joinBoxes, splitBoxes } from './notation.ts';
import { proofAddress, proofAddresses, runProof } from './proof.ts';
import { findContradiction } from './register-order.ts';
import { solve } from './testing/solvers.ts';
import { exerciseTitles } from './titles.ts';

const firstSeed = Number(process.env['QUORATE_FIRST_SEED'] ?? 1);
const seedCount = isSoak ? 300 : 30;

describe.each(exerciseKinds)('$id', ({ id }) => {
  it(`agrees with an independent solver on ${seedCount} seeds, whose answers vary`, async () => {
    const answers = new Set();
    for (let seed = firstSeed; seed < firstSeed + seedCount; seed++) {
      const exercise = await generateExercise(id, seed);
      const solution = solve(id, exercise);
      expect(
        exercise.fields.map(({ answer }) => answer),
        `seed ${seed}`,
      ).toEqual(solution);
      expect([markExercise(exercise, solution), markExercise(exercise, [])]).toEqual([1, 0]);
      const labels = exercise.fields.map(({ label }) => label);
      expect(new Set(labels).size).toBe(labels.length);
      expect(JSON.stringify([exercise.prompt, exercise.tables, exercise.fields])).not.toMatch(
        /undefined|NaN/,
      );
      answers.add(solution.join());
    }
    expect(answers.size).toBeGreaterThan(2);
  });

  // Explanations of deadlocks vary most in length.
  const practiceSeeds = isSoak || id === 'deadlocks' ? 100 : 10;
  it(`has its links, and a box for each quantity, for ${practiceSeeds} practice seeds`, async () => {
    for (let seed = 0; seed < practiceSeeds; seed++)
      for (const field of (await generateExercise(id, seed)).fields) {
        if (field.proof) expect(await proofAddress(field)).toMatch(/^#\//);
        if (field.quantities)
          expect(new Set(field.quantities).size).toBe(field.answer.split(',').length);
      }
  });

  it('links each answer to the run that it was computed from', async () => {
    for (const field of (await generateExercise(id, 1)).fields) {
      if (field.proof === undefined) continue;
      const { shown } = await replayLink(await proofAddress(field));
      expect(shown).toBe((await runProof(field.proof)).fingerprint());
    }
  });
});

it.each([43, 257])('waits for the long commit wait of seed %d', async (seed) => {
  const exercise = await generateExercise('commit-wait', seed);
  expect(markExercise(exercise, solve('commit-wait', exercise))).toBe(1);
});

it('draws each write’s wait as long as its answer says', async () => {
  for (let seed = 0; seed < seedCount; seed++) {
    const { fields } = await generateExercise('replication-latency', seed);
    for (const { answer, wait } of fields.slice(0, 3)) {
      expect(wait.micros / 1_000).toBe(Number(answer.split(',').at(-1)));
      expect(wait.steps.at(-1).toMicros).toBe(wait.micros);
    }
  }
});

it('has a kind for every title', () => {
  expect(exerciseKinds.map(({ id }) => id).sort()).toEqual([...exerciseTitles.keys()].sort());
});

it('keeps the exercises of existing assignments', async () => {
  const hashes = {};
  for (const { id } of exerciseKinds) {
    const exercises = await Promise.all(
      [0, 2, 0xffff_ffff].map((seed) => generateExercise(id, seed)),
    );
    hashes[id] = hashOf(
      exercises.map(({ fields, tables }) => [
        tables.map(({ rows }) => rows.slice(1)),
        fields.map(({ answer }) => answer),
      ]),
    );
  }
  expect(hashes).toMatchInlineSnapshot(`
    {
      "agreed-priorities": "68a6dca6f9912ab5",
      "bully-election": "65db3f173aaac90b",
      "byzantine-quorums": "08da96a0b22fa2af",
      "cap-partition": "337a2d740eee0601",
      "chain-reads": "b40d0903df3ccf8b",
      "chord-lookup": "9a06f6e096ea20b7",
      "chosen-value": "c0f4104e95a7acec",
      "clock-offset": "91e5cfd854f8d8dd",
      "commit-index": "006cad55466d7365",
      "commit-recovery": "4c2f0b9fa996c97d",
      "commit-timeout": "c43f10cacbc73768",
      "commit-wait": "6e406db4cbb10d83",
      "compare-timestamps": "abf0badd9565b75d",
      "consistent-cut": "d87387b3d1a3ff71",
      "count-votes": "10b153b48a9c2ecb",
      "counter-merge": "4cfd94aeb6fbe30d",
      "deadlocks": "b9366f1bd78ebe5a",
      "delivery-orders": "e0248b4053f31190",
      "election": "f298933d789560eb",
      "failover": "2bf580d503dc9487",
      "fencing-tokens": "25052bec9ea19375",
      "final-answers": "1785d209ab0fcd59",
      "finality": "4aef0dade3b8007c",
      "flp-conditions": "fa67dc16a8ec5cf9",
      "gossip-rounds": "38ced08174c4705f",
      "hash-ring": "c20a33ea91c482e6",
      "heartbeat-timeouts": "e43383ed6aa367cb",
      "hold-back": "992ef8bb00a6e0ec",
      "joint-consensus": "dbec8bc782997632",
      "last-writer": "ceaed30d5a37dc82",
      "linearizable": "ac682b48e5eee96b",
      "lock-queue": "11d435c508527533",
      "log-repair": "2ba5cd7d336e282a",
      "lost-writes": "7bf51fc3e990d7d9",
      "oldest-read": "699d68d7e639cc02",
      "optimistic-validation": "c7cda51d85cff005",
      "oral-messages": "23cbb3aa3b36772f",
      "paxos-value": "07af54966c9c1f63",
      "pbft-phases": "92860daf0397c43b",
      "possible-reads": "0b9836bd02f4c90b",
      "quorum-sizes": "ecb5eb9bc04a68f7",
      "quorums": "a94b10b5d8794c6e",
      "range-availability": "af68fb4a2cd2278c",
      "recoverability": "b18a865331870f25",
      "region-placement": "ee37c58c35ddd47f",
      "replicated-decision": "219590adf9c9310e",
      "replication-latency": "74327fde1e78b345",
      "retries": "dd2b182da6173592",
      "ricart-agrawala": "854b34fdd43772c0",
      "safe-to-apply": "562450fda747431d",
      "serial-order": "2c6005984cec8fb4",
      "set-merge": "4852e723fb88d6a1",
      "silent-server": "c07aefbdd9b7c427",
      "single-change": "a3589d64fd69f39f",
      "snapshot-isolation": "bab3816f907a9fcd",
      "system-model": "b309927dc5a083c4",
      "three-phase-partition": "7d0ca4b63a509ef3",
      "timestamp-ordering": "f347de8bfc111aea",
      "two-generals": "5fd01c05759f8a3b",
      "vector-clocks": "3c88dc70d0784380",
      "view-change": "40efe2e580c8257c",
      "write-back": "5519b4852efbfe9c",
      "zab-recovery": "e6b0bf0e19324a9e",
      "zookeeper-reads": "20c74bbf1b1b66e6",
    }
  `);
});

describe('the reason why a history has no valid order', () => {
  const history = (...rows) =>
    rows.map(([client, kind, value, startMillis]) => ({
      client,
      kind,
      value,
      startMillis,
      endMillis: startMillis + 5,
    }));

  it('names a read that misses its own client’s write', () => {
    expect(
      findContradiction(history(['c3', 'write', '1', 0], ['c3', 'read', null, 10]), 'sequential'),
    ).toBe(
      'c3’s write of 1 comes before c3’s read of none, but a register that has a value never loses it.',
    );
  });

  it('names both sides of a cycle, and uses real time only for linearizability', () => {
    const stale = history(
      ['c1', 'write', '1', 0],
      ['c1', 'write', '2', 10],
      ['c2', 'read', '1', 20],
    );
    expect(findContradiction(stale, 'linearizable')).toBe(
      'c1’s write of 1 comes before c1’s write of 2, so 1 is written before 2. But c1’s write of 2 ends before the start of c2’s read of 1, so 2 is written before 1.',
    );
    expect(findContradiction(stale, 'sequential')).toBeNull();
  });
});

describe('a typed vector', () => {
  const field = { options: [], answer: '2, 0, 1' };

  it.each(['2,0,1', ' [2, 0, 1] ', '(2 0 1)', '⟨2; 0; 1⟩', '２，０，１'])(
    'may be written %s',
    (response) => {
      expect([responseProblem(field, response), isCorrect(field, response)]).toEqual([null, true]);
    },
  );

  it.each(['', '201', '2, 0', '2, -0, 1', 'two'])('is asked for again after "%s"', (response) => {
    expect(responseProblem(field, response)).toBe('Enter 3 whole numbers separated by commas.');
  });

  it('is wrong in another order', () => expect(isCorrect(field, '1, 0, 2')).toBe(false));
});

it('leaves out a link that cannot be built', async () => {
  const field = { label: 'a', explanation: 'b', proof: { story: 'nonsense', atMillis: 1 } };
  expect(await proofAddresses([field])).toEqual([undefined]);
});

describe('the chapters’ notation', () => {
  it.each([
    ['(7, n2)', '7, 2'],
    ['165 ms', '165'],
    ['165ms', '165'],
    ['+42', '42'],
    ['steps 4 and 11.', '4, 11'],
    ['{3,7,8,9}', '3, 7, 8, 9'],
    ['W=16', '16'],
    ['N8 → N42 -> N51', '8, 42, 51'],
    ['n1=3, n2: 4', '3, 4'],
    ['RTS(x) = 3', '3'],
    ['4:1', '4, 1'],
    ['12 messages', '12'],
    ['T2, then T1', '2, 1'],
  ])('accepts %s', (response, answer) =>
    expect(isCorrect({ options: [], answer }, response)).toBe(true),
  );

  it.each(['-3', '3.5', '.3', '3 s', 'not 3', '3 or more', '3f+1', '3/4', 'at least 3'])(
    'asks again after %s',
    (response) => {
      expect(responseProblem({ options: [], answer: '3' }, response)).not.toBeNull();
    },
  );

  it('reads quantities by their boxes or their names', () => {
    const field = { options: [], answer: '16, 5', quantities: ['W', 'R'] };
    const marks = [
      ['W=16', '5'],
      ['R=5, W=16', ''],
      ['5', '16'],
      ['R=16', 'W=5'],
    ].map((texts) => isCorrect(field, joinBoxes(texts)));
    expect(marks).toEqual([true, true, false, false]);
    expect(splitBoxes('[16, 5]', 2)).toEqual(['16', '5']);
  });
});
