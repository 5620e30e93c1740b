import { expect, it } from 'vitest';
import { fitFigure } from '../../../figures/fit.ts';
import { paginateFigure } from '../../../figures/pages.ts';
import { figureInput } from '../../../kit/figures/input.ts';
import { randomRun } from '../../../protocols/testing/every-folder/folders.ts';
import type { SharedTests } from '../../../protocols/testing/every-folder/shared-runs.ts';
import { clusterSummaryOf } from '../../../session/view/cluster-summary.ts';
import type { Protocol } from '../../../sim/protocol/protocol.ts';
import { markReplicaDifferences, replicaMarksOf } from './mark-replicas.ts';
import { colourCopiesLikeStage } from './match-copies.ts';

/** Present with and without a question, a laptop above What happened, a phone and an embed. */
const SPACES = [
  { width: 410, height: 385, isPresented: true },
  { width: 384, height: 250, isPresented: true },
  { width: 1240, height: 300, isPresented: true },
  { width: 420, height: 170 },
  { width: 373, height: 400 },
  { width: 260, height: 130 },
];

const NO_SUBJECT = { nodes: [], keys: [], messages: [] };

export const appliesTo = ({ loadFigure, replicaData }: Protocol): boolean =>
  loadFigure !== undefined && replicaData !== undefined;

const TERM = /(?:(?:term|view|epoch|ballot) |, ⟨?(?=\d+,))(\d+)/;

/** Lists a layout's entries that have a term, and whether their last line has its number. A no-op's text is beside it. */
const listEntries = ({ sections }) =>
  sections.flatMap(({ shapes }) =>
    shapes.flatMap((shape, index) => {
      const term = shape.subject?.entry && TERM.exec(shape.tip)?.[1];
      if (!term || shape.isStruck) return [];
      const { text } = shape.lines.at(-1) ?? shapes[index - 1];
      const showsTerm = new RegExp(`(^|[ ⟨]|\\b[a-z])${term}(,\\d+⟩?)?$`).test(text);
      return { showsTerm, text: `${shape.tip} as ${text}` };
    }),
  );

/** These are known to have terms, so finding none would be a fault of the test. */
const PROTOCOLS = [
  'multi-paxos',
  'pbft',
  'primary-backup',
  'raft',
  'viewstamped-replication',
  'zab',
];

export const tests: SharedTests = (protocol, runs) => {
  it('show the term of every entry of a log, at every stop and size', async () => {
    const own = await protocol.loadFigure();
    const entries = [];
    for (const scenario of [
      ...protocol.scenarios.map((entry) => entry.scenario).filter(({ captions }) => captions),
      randomRun(protocol, 2),
    ]) {
      const run = runs.of(scenario);
      for (const micros of scenario.captions?.map(({ atMicros }) => atMicros) ?? [7e5, 15e5, 3e6]) {
        run.seekTo(Math.min(micros, scenario.untilMicros));
        const input = figureInput(run);
        const logs = own
          .figures({ ...input, omitsMessages: true })
          .filter(({ diagrams }) => diagrams.some(({ log }) => log !== undefined));
        if (logs.length === 0) return;
        const summary = clusterSummaryOf({ run, revision: micros, subject: NO_SUBJECT });
        for (const plain of logs) {
          const marks = replicaMarksOf(run, input.nodes);
          const figure = markReplicaDifferences(
            colourCopiesLikeStage(plain, summary?.servers ?? []),
            marks,
          );
          for (const { isPresented, ...space } of SPACES)
            for (const page of isPresented ? paginateFigure(figure, space) : [figure])
              entries.push(...listEntries(fitFigure(page, space, isPresented).layout));
        }
      }
    }
    expect(entries.filter(({ showsTerm }) => !showsTerm)).toEqual([]);
    if (PROTOCOLS.includes(protocol.id)) expect(entries).not.toHaveLength(0);
  });
};
