import { describe, expect, it } from 'vitest';
import { judgeRun } from '../../../check/run/judge-run.ts';
import { loadProtocol } from '../../../protocols/index.ts';
import { decodeLink } from '../../../scenario/links/link.ts';
import { resolveLink } from '../../../scenario/links/resolve-link.ts';
import { Run } from '../../../sim/run/run.ts';
import { isSoak } from '../../../sim/testing/soak.ts';
import { isCorrect, playResponse, responseProblem } from '../exercise.ts';
import { generateExercise } from '../library.ts';
import { proofAddress } from '../proof.ts';
import { failureTasks } from './kinds.ts';

const window = (from, to) => ({ right: [from + 1, to - 1], wrong: [0, from - 1, to + 1, 2_000] });
const pairs = (isRight) => {
  const all = [0, 1, 2, 3, 4].flatMap((a) => [0, 1, 2, 3, 4].map((b) => [a, b]));
  const where = (is) =>
    all.filter((pair) => isRight(...pair) === is).map(([a, b]) => [a + 1, b + 1]);
  return { right: where(true), wrong: where(false) };
};

/** Answers that are worked out from the numbers in the prompt and the table's second column, without a run. */
const solvers = {
  'lone-general': ([start, count, , delay]) =>
    window(start + (count - 1) * delay, start + count * delay),
  'expired-lease': ([start, lease]) => ({
    right: [
      [start + 31, start + lease + 100],
      [start + 79, 2_000],
    ],
    wrong: [
      [0, 2_000],
      [start + 81, 2_000],
      [start + 50, start + lease - 50],
      [start + 50, 0],
    ],
  }),
  'early-read': ([start], cells) => {
    const tail = cells.reduce((sum, cell) => sum + Number.parseInt(cell, 10), start);
    return {
      right: [
        [1, start + 1],
        [1, tail - 41],
      ],
      wrong: [
        [1, start - 1],
        [1, tail - 39],
        [2, start + 1],
        [4, start + 1],
      ],
    };
  },
  'missing-write-back': (_, cells, prompt) => {
    const [writer] = prompt.match(/n\d/);
    return pairs((a, b) => cells[a].includes(writer) && !cells[b].includes(writer));
  },
  'discarded-write': ([gap], cells) =>
    pairs((a, b) => Number.parseInt(cells[a], 10) - Number.parseInt(cells[b], 10) > gap),
  'split-decision': ([start, delay]) => window(start + 2 * delay, start + 3 * delay),
  'outvoted-general': ([generals]) => {
    const half = Math.ceil((generals - 1) / 2);
    return { right: [half], wrong: [half - 1, half + 1] };
  },
};

const goals = {
  'lone-general': 'two-generals/both-or-none',
  'expired-lease': 'leases/no-lost-update',
  'early-read': 'linearizable',
  'missing-write-back': 'linearizable',
  'discarded-write': 'no-lost-writes',
  'split-decision': 'three-phase-commit/atomicity',
  'outvoted-general': 'byzantine-generals/validity',
};

describe.each(failureTasks)('the task $id', ({ id }) => {
  it('accepts exactly the answers that make its run fail', async () => {
    for (let seed = 0; seed < (isSoak ? 100 : 4); seed++) {
      const {
        fields: [field],
        prompt,
        tables,
      } = await generateExercise(id, seed);
      const { right, wrong } = solvers[id](
        prompt.match(/(?<= )\d+/g)?.map(Number),
        tables[0]?.rows.slice(1).map((row) => row[1]),
        prompt,
      );
      const answers = [field.answer, ...right];
      expect(
        [...answers, ...wrong].filter((each) => isCorrect(field, `${each}`)),
        prompt,
      ).toEqual(answers);
      expect(await proofAddress(field)).toMatch(/^#\//);
    }
  });

  it.each([1, 2, 3])('opens the run of seed %i in the millisecond of its failure', async (seed) => {
    const [field] = (await generateExercise(id, seed)).fields;
    const { proof } = playResponse(field, field.answer);
    expect(field.proof).toEqual(proof);
    const link = decodeLink(await proofAddress({ ...field, proof }));
    const { position, protocol, scenario } = await resolveLink(link, loadProtocol);
    const run = Run.start(protocol, scenario);
    const hasFailedBy = (micros) => {
      run.advanceTo(micros);
      return judgeRun(run).some((each) => each.id === goals[id] && each.status === 'violated');
    };
    expect([position.atMicros - 1_000, position.atMicros].map(hasFailedBy)).toEqual([false, true]);
  });

  it('asks again for a number that is out of range', async () => {
    const [field] = (await generateExercise(id, 1)).fields;
    const response = field.answer.replace(/\d+/, '99999');
    expect(responseProblem(field, response)).toMatch(/must be from \d+ to \d+/);
    expect([response, '', 'soon'].some((each) => isCorrect(field, each))).toBe(false);
  });
});
