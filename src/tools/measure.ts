import { availableParallelism } from 'node:os';
import { exitOnOutputError } from '../cli/standard-output.ts';
import { processTerminal } from '../cli/terminal.ts';
import { startThreads } from '../cli/threads/start.ts';
import { measureCommand } from './measure/command.ts';

const script = new URL('./measure/thread.mjs', import.meta.url);

exitOnOutputError();
process.exitCode = await measureCommand(process.argv.slice(2), processTerminal(), (tasks) =>
  startThreads(Math.min(tasks, availableParallelism()), undefined, script),
);
