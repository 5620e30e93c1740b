import { expect, it } from 'vitest';
import { loadListing } from '../../kit/algorithm/parse.ts';
import { freePlayOf } from '../../protocols/free-play.ts';
import { randomRun } from '../../protocols/testing/every-folder/folders.ts';
import { randomSearch } from '../../protocols/testing/every-folder/random-search.ts';
import { isRegistered } from '../../protocols/testing/every-folder/selected.ts';
import type { SharedTests } from '../../protocols/testing/every-folder/shared-runs.ts';
import { Run } from '../../sim/run/run.ts';
import { listingFor } from '../algorithm/find-line.ts';
import { loadVariableReader } from '../variables/load-reader.ts';
import { describeNodeStep, narrateStep } from './describe-step.ts';
import { stepPseudocodeOf } from './step-code.ts';

const MAX_EVENTS = 1_500;

export const appliesTo = isRegistered;

/** Lists the lines that could appear without a condition around them, or without an earlier guard of a rule. */
const findUnguarded = (listing, { lines }) => {
  const rankOf = (line) =>
    lines.find((each) => each.line === line)?.rank ?? Number.POSITIVE_INFINITY;
  return listing
    .filter(({ kind }) => kind !== 'define')
    .flatMap((block) =>
      block.lines.filter((line, index) => {
        const earlier = block.lines.slice(0, index);
        const guards = earlier.filter(
          ({ parts, rules, text }) =>
            rules.length > 0 &&
            /^(else )?if /.test(text) &&
            parts.length === block.heading.parts.length,
        );
        const parent = earlier.findLast(({ depth }) => depth < line.depth) ?? line;
        return [parent, ...guards].some((each) => rankOf(each) > rankOf(line));
      }),
    );
};

export const tests: SharedTests = (protocol) => {
  it('shows no recovery code at a server’s first start', async () => {
    const listing = (await loadListing(protocol)) ?? [];
    const run = Run.start(protocol, freePlayOf(protocol).scenario, { monitors: false });
    run.advanceTo(0);
    const lines = [...run.records.between(0, run.eventCount)]
      .filter(({ kind }) => kind === 'start')
      .flatMap((record) => stepPseudocodeOf(listing, record)?.lines ?? []);
    expect(lines.map(({ line }) => line.text)).not.toContain('on restart');
  });

  randomSearch(
    'folds no step’s pseudocode into a wrong algorithm',
    { count: 2, cost: 2 },
    async (seeds) => {
      const [whole, reader] = await Promise.all([
        loadListing(protocol),
        loadVariableReader(protocol),
      ]);
      for (const seed of seeds) {
        const run = Run.start(protocol, randomRun(protocol, seed), { monitors: false });
        const listing = listingFor(whole ?? [], protocol, run.scenario);
        const seen = new Set();
        for (
          let step = run.stepForward();
          step && step.index < MAX_EVENTS;
          step = run.stepForward()
        ) {
          const notes = step.effects.flatMap(({ id, kind }) => (kind === 'note' ? id : []));
          const shape = `${step.kind} ${step.timer ?? step.message?.message.type} ${notes}`;
          const code = !seen.has(shape) && stepPseudocodeOf(listing, step, reader);
          seen.add(shape);
          if (!code) continue;
          expect(findUnguarded(listing, code), shape).toEqual([]);
          expect(code.lines.find(({ line }) => line === code.deciding).rank, shape).toBe(0);
          expect(
            code.lines.filter(
              ({ isReached, line }) => isReached && !line.notes.some((id) => notes.includes(id)),
            ),
            shape,
          ).toEqual([]);
          const { atMicros } = step;
          const rawTimes = (code.lines[0].values.match(/\d{6,}/g) ?? []).filter(
            (each) => Math.abs(each - atMicros) < 200_000,
          );
          expect(rawTimes, `${shape}: list the parameter in "times"`).toEqual([]);
          expect(describeNodeStep(reader, step).input.name, shape).not.toMatch(
            /^(timeout|periodic check)$/,
          );
          if (reader.isDeclared)
            expect(narrateStep(reader, step)).not.toContain('updates its variable');
        }
      }
    },
  );
};
