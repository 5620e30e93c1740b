import { expect, it } from 'vitest';
import { figureInput } from '../../../kit/figures/input.ts';
import { sequenceDiagram } from '../../../kit/figures/sequence.ts';
import { loadExperiments } from '../../../narration/experiments/experiment.ts';
import { formatViolationLabel, violationToMarkAt } from '../../../narration/violations.ts';
import { randomRun } from '../../../protocols/testing/every-folder/folders.ts';
import { isRegistered } from '../../../protocols/testing/every-folder/selected.ts';
import type { SharedTests } from '../../../protocols/testing/every-folder/shared-runs.ts';
import { walkAtRandom, walkExperiment } from '../../../session/testing/walks.ts';
import type { Run } from '../../../sim/run/run.ts';
import { buildRunDiagram } from './build.ts';
import { layoutRunDiagram } from './layout.ts';
import {
  checkEventOrder,
  checkEveryMessageAccountedFor,
  checkLiveDiagramOrder,
  checkNoArrowUnderBox,
  listUndrawnQuorumMessages,
} from './testing/properties.ts';

export const appliesTo = isRegistered;

export const tests: SharedTests = async (protocol, runs) => {
  const own = await protocol.loadFigure?.();

  const expectLiveOrder = (run: Run): void => {
    const input = figureInput(run);
    const diagrams = (own?.figures(input) ?? []).flatMap((figure) => figure.diagrams);
    for (const diagram of [sequenceDiagram(input), ...diagrams])
      if (diagram.kind === 'sequence') expect(checkLiveDiagramOrder(run, diagram)).toEqual([]);
  };

  const expectTrueDiagrams = (run: Run): void => {
    const diagram = buildRunDiagram(run);
    expect(checkEventOrder(run, diagram)).toEqual([]);
    expect(checkEveryMessageAccountedFor(run, diagram)).toEqual([]);
    expect(listUndrawnQuorumMessages(run, diagram).flat()).toEqual([]);
    const layout = layoutRunDiagram(diagram);
    expect(checkNoArrowUnderBox(layout)).toEqual([]);
    const shapes = layout.sections.flatMap((section) => section.shapes);
    expect(JSON.stringify(shapes)).not.toMatch(/NaN|Infinity|undefined|":null/);
    const harm = violationToMarkAt(run);
    const isMarked = harm?.isMild === false && !diagram.omissions.join().includes(harm.label);
    expect(
      shapes
        .filter(({ colour }) => colour === 'var(--bad)')
        .map(({ lines }) => lines.map(({ text }) => text).join(' ')),
    ).toEqual(isMarked ? [formatViolationLabel(harm)] : []);
    expectLiveOrder(run);
  };

  it.each(await loadExperiments(protocol))(
    'keeps the order, messages and quorums of “$title”',
    async (experiment) => {
      const play = await walkExperiment(protocol, experiment, (_, run) => expectLiveOrder(run));
      expect(buildRunDiagram(play.run()).columns.flatMap(({ marks }) => marks)).toContainEqual(
        expect.objectContaining({ kind: 'send' }),
      );
      expectTrueDiagrams(play.run());
    },
  );

  it('keeps them after random clicks in another setup, with a rule off', async () => {
    expectTrueDiagrams((await walkAtRandom(protocol, 2, () => {})).run());
  });

  it.each([1, 2])('keeps them under random faults (seed %i)', (seed) => {
    expectTrueDiagrams(runs.of(randomRun(protocol, seed)));
  });
};
