import { exitOnOutputError } from '../cli/standard-output.ts';
import { processTerminal } from '../cli/terminal.ts';
import { huntBenchmarkCommand } from './hunt-benchmark/command.ts';

exitOnOutputError();

process.exitCode = await huntBenchmarkCommand(process.argv.slice(2), processTerminal());
