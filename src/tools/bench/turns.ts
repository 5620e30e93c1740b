import { fork } from 'node:child_process';
import type { BenchmarkFigure } from './case.ts';
import type { Reply } from './measure.ts';
import type { NodeSection } from './sections.ts';

/** A running process that measures one section for one commit. */
export interface Measurer {
  readonly name: string;
  /** The names of its cases, or why it cannot run the section. */
  readonly started: Promise<Reply>;
  readonly measure: (caseName: string) => Promise<Reply>;
  readonly stop: () => void;
}

/** Starts a script from `buildMeasurer`. If the process ends, every reply from then on is a failure. */
export const startMeasurer = (name: string, script: string, section: NodeSection): Measurer => {
  const child = fork(script, [section], { execArgv: ['--expose-gc'] });
  const ended = new Promise<Reply>((resolve) => {
    const fail = (): void => resolve({ kind: 'failure', reason: 'Its process ended early.' });
    child.on('error', fail).on('exit', fail);
  });
  const nextReply = (): Promise<Reply> =>
    Promise.race([ended, new Promise<Reply>((resolve) => child.once('message', resolve))]);
  return {
    name,
    started: nextReply(),
    measure: (caseName) => {
      child.send(caseName);
      return nextReply();
    },
    stop: () => child.kill(),
  };
};

/** One commit's figures from all turns of a section, and a sentence for each workload that it cannot run. */
export interface Results {
  readonly name: string;
  readonly figures: BenchmarkFigure[];
  readonly failures: string[];
}

/**
 * Measures the first measurer's cases that start with `prefix`. The measurers take turns at each
 * case, so that a change in the machine's speed affects them alike.
 */
export const measureInTurns = async (
  measurers: readonly Measurer[],
  turns: number,
  prefix = '',
): Promise<readonly Results[]> => {
  const entrants = await Promise.all(
    measurers.map(async ({ name, started, measure }) => {
      const reply = await started;
      const failures =
        reply.kind === 'failure' ? [`${name} cannot run this section. ${reply.reason}`] : [];
      const results: Results = { name, figures: [], failures };
      return { measure, results, cases: reply.kind === 'cases' ? reply.names : null };
    }),
  );
  for (const caseName of entrants[0]?.cases?.filter((name) => name.startsWith(prefix)) ?? []) {
    const able = new Set(entrants.filter(({ cases }) => cases !== null));
    for (let turn = 0; turn < turns; turn++) {
      for (const entrant of able) {
        const { name, figures, failures } = entrant.results;
        const reply = await entrant.measure(caseName);
        if (reply.kind === 'figures') figures.push(...reply.figures);
        if (reply.kind !== 'failure') continue;
        failures.push(`${name} cannot run "${caseName}". ${reply.reason}`);
        able.delete(entrant);
      }
    }
  }
  return entrants.map(({ results }) => results);
};
