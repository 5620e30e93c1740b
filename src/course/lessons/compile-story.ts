import { loadProtocol } from '../../protocols/index.ts';
import { fileProblemText, parseFile } from '../../scenario/files/read-file.ts';
import { Run } from '../../sim/run/run.ts';
import { InvariantError } from '../../sim/scenario/errors.ts';

/** Compiles story text that a widget generated. A mistake in it is a bug, so this throws. */
export const compileStory = async (text: string) => {
  const read = await parseFile(text, loadProtocol);
  if (read.kind === 'problem') throw new InvariantError(fileProblemText(read.problem));
  return read;
};

/** Runs generated story text to its end. */
export const runStory = async (text: string): Promise<Run> => {
  const { protocol, scenario } = await compileStory(text);
  const run = Run.start(protocol, scenario);
  run.advanceTo(scenario.untilMicros);
  return run;
};
