import { exitOnOutputError } from '../cli/standard-output.ts';
import { processTerminal } from '../cli/terminal.ts';
import { newProtocolCommand } from './new-protocol/command.ts';
import { root, runTool } from './tooling/process.mjs';

exitOnOutputError();

process.exitCode = await newProtocolCommand(process.argv.slice(2), processTerminal(), {
  root,
  runTool,
});
