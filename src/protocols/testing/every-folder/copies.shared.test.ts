import { expect, it } from 'vitest';
import { hasInteractiveTransactions } from '../../../check/durability/open-transaction.ts';
import { judgeRun } from '../../../check/run/judge-run.ts';
import { seconds } from '../../../sim/data/time.ts';
import { Run } from '../../../sim/run/run.ts';
import { serverIds } from '../../../sim/world/nodes.ts';
import { conformanceOf } from './conformance-of.ts';
import { randomRun } from './folders.ts';
import type { SharedTests } from './shared-runs.ts';

const WRITES = [
  { kind: 'put', key: 'x', value: '70' },
  { kind: 'append', key: 'x', value: '70' },
  { kind: 'add', key: 'x', amount: 70 },
];

/** Returns random setups that together cover every value that the random tests give a mode or a small count. */
const setupsOf = (protocol) => {
  const seen = new Set<string>();
  return Array.from({ length: 60 }, (_, seed) => randomRun(protocol, seed + 1, [])).filter(
    ({ parameters }, index) => {
      const { size } = seen;
      for (const [name, value] of Object.entries(parameters))
        if (typeof value !== 'number' || value < 10) seen.add(`${name} ${value}`);
      return index === 0 || seen.size > size;
    },
  );
};

export const appliesTo = (protocol) => !conformanceOf(protocol).storesNoWrites;

export const tests: SharedTests = (protocol) => {
  const steps = hasInteractiveTransactions(protocol.operations)
    ? [{ ...WRITES[0], kind: 'write(key+value)' }, { kind: 'commit()' }]
    : WRITES.filter(({ kind }) => protocol.operations.includes(kind)).slice(0, 1);
  const at = (time, intervention) => ({ atMicros: seconds(time), intervention });

  it.runIf(steps.length > 0)('converges after one write, and loses it with every disk', () => {
    for (const setup of setupsOf(protocol)) {
      const script = [
        ...steps.map((operation, index) =>
          at(1 + index / 2, { kind: 'operation', client: 'c1', operation }),
        ),
        ...['kill', 'wipeDisk', 'restart'].flatMap((kind, index) =>
          serverIds(setup).map((node) => at(4 + index / 10, { kind, node })),
        ),
      ];
      const run = Run.start(protocol, { ...setup, clients: [{}], script });
      const judge = (id) => judgeRun(run, { properties: [id] })[0];
      const mode = `${setup.nodes} nodes, ${JSON.stringify(setup.parameters)}`;
      run.advanceTo(seconds(3.9));
      for (const { sentence, status } of ['convergence', 'no-lost-writes'].map(judge))
        expect.soft(status, `${mode}: ${sentence}`).not.toBe('violated');
      if (run.operations.at(-1).outcome !== 'ok') continue;
      run.advanceTo(seconds(4.5));
      const { promised, sentence, status } = judge('no-lost-writes');
      expect.soft([status, promised], `${mode}: ${sentence}`).toEqual(['violated', false]);
    }
  });
};
