import { expect, it } from 'vitest';
import { figureInput } from '../kit/figures/input.ts';
import type { SharedTests } from '../protocols/testing/every-folder/shared-runs.ts';
import { scenarioOf } from '../protocols/testing/scenario-runs.ts';
import type { Protocol } from '../sim/protocol/protocol.ts';
import { describeFigure } from './describe.ts';

const claims: Readonly<Record<string, readonly (readonly [millis: number, text: RegExp])[]>> = {
  dynamo: [
    [450, /n4: x=2 \(hint: n2, fallback node\)/],
    [1_500, /x=2 \(\[n1: 2\], superseded\), points to x=3 and x=4/],
    [1_500, /x=4 \(\[n1: 2, n3: 1\], on n3, n4, n5\)/],
  ],
  'byzantine-generals': [[510, /to n3: [^;]*retreat \(received, a lie.*decision: attack/]],
  'multi-master': [[800, /x=0 .*superseded\), points to x=1 and x=2/]],
  'multi-paxos': [[249, /n2: .*slot 2 \(open\): hole; slot 3 \(chosen\): y=3/]],
  nakamoto: [[800, /#3 .*points to #4 and #4/]],
  'two-phase-commit': [[700, /n2: prepared \(blocked\)/]],
};

export const appliesTo = ({ id }: Protocol): boolean => id in claims;

export const tests: SharedTests = (protocol, runs) => {
  it.each(claims[protocol.id] ?? [])(
    'shows at %i ms of its first visit: %s',
    async (millis, text) => {
      const run = runs.of(scenarioOf(protocol, 'first-visit'));
      run.seekTo(millis * 1_000);
      const own = await protocol.loadFigure?.();
      expect(own?.figures(figureInput(run)).flatMap(describeFigure).join('\n')).toMatch(text);
    },
  );
};
