import { statSync } from 'node:fs';
import { recordingOf } from '../../../labs/external/recording.ts';
import { type GradeOptions, gradeLab } from '../../../labs/grading/grade.ts';
import type { Grade } from '../../../labs/grading/result.ts';
import type { LabSource } from '../../../labs/load.ts';
import type { Submission } from '../../../labs/submission.ts';
import { membersOf } from './faults.ts';
import { type ProgramCopies, startRelay } from './relay.ts';
import type { TimeLimits } from './runner.ts';

/** The grade of a program, and what is needed to report it. */
export interface CommandGrade {
  readonly grade: Grade;
  /** For each recorded check, the submission that plays its failing run without the program. */
  readonly recorded: ReadonlyMap<string, Submission>;
  /** The last lines that the program printed in its first failing run. */
  readonly printed: readonly string[];
}

/** The input of `gradeCommand`. */
export interface CommandOptions extends Omit<GradeOptions, 'submission'> {
  readonly labSource: LabSource;
  readonly command: string;
  /** The number of failing runs to record. */
  readonly recordings: number;
  /** Takes the place of `gradeLab`, to add private checks. */
  readonly gradeWhole?: typeof gradeLab;
  readonly limits?: TimeLimits;
}

const PRINTED_LINES = 20;

const isFile = (path: string): boolean => {
  try {
    return statSync(path).isFile();
  } catch {
    return false;
  }
};

/** Returns the file that a command line runs, to which line numbers refer. */
export const fileOfCommand = (command: string): string =>
  (command.match(/"[^"]*"|'[^']*'|\S+/g) ?? [])
    .map((word) => word.replace(/^(["'])(.*)\1$/, '$2'))
    .findLast(isFile) ?? 'your program';

const printedBy = (
  relay: ProgramCopies,
  exchanges: ReadonlyMap<string, string>,
): readonly string[] => {
  const output = [...exchanges].flatMap(([request, answer]) => {
    const [{ node }, { output: lines }] = [membersOf(request), membersOf(answer)];
    const { id, nowMs } = membersOf(JSON.stringify(node ?? {}));
    const prefix = nowMs === undefined ? '' : `${id} at ${nowMs} ms: `;
    return Array.isArray(lines) ? lines.map((line) => prefix + line) : [];
  });
  const errors = relay.errors().split(/\r?\n/).filter(Boolean);
  return [...output, ...errors].slice(-PRINTED_LINES).map((line) => line.slice(0, 300));
};

/** Grades the program that a command line starts, and ends all its processes. */
export const gradeCommand = async (options: CommandOptions): Promise<CommandGrade> => {
  const { command, labSource: lab, limits, recordings, signal, workers } = options;
  const relay = startRelay(command, workers.length, limits);
  signal?.addEventListener('abort', relay.close);
  try {
    const source = await relay.source();
    const running = (traces: boolean): Submission => ({
      lab,
      source,
      command: { mailboxes: relay.mailboxes, traces },
    });
    const grade = await (options.gradeWhole ?? gradeLab)({
      ...options,
      submission: running(false),
    });
    const recorded = new Map<string, Submission>();
    const sentence = relay.hiddenState();
    if (sentence !== null) {
      // No result of a program with hidden state can be trusted.
      const checks = grade.checks.map(
        (check) => ({ ...check, status: 'skipped', failure: null }) as const,
      );
      const problem = { sentence, line: null };
      return { grade: { ...grade, outcome: 'failed', problem, checks }, recorded, printed: [] };
    }
    let printed = grade.problem === null ? [] : printedBy(relay, new Map());
    const failed = grade.outcome === 'failed' ? grade.checks.filter(({ failure }) => failure) : [];
    for (const { id: check, failure } of failed.slice(0, recordings)) {
      const task = {
        submission: running(true),
        check,
        ...(failure && { scenario: failure.scenario }),
      };
      const exchanges = await relay.record(async () => workers[0]?.call('checkLab', task));
      if (exchanges === null) break;
      if (recorded.size === 0) printed = printedBy(relay, exchanges);
      recorded.set(check, { lab, source, recording: recordingOf(exchanges) });
    }
    return { grade, recorded, printed };
  } finally {
    relay.close();
  }
};
