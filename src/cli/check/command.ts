import { BadInput } from '../../check/recorded/located.ts';
import { cleanHistory } from '../../check/recorded/read-history.ts';
import { checkFile } from '../../check/report.ts';
import { detectFileKind, wrongKindMessages } from '../../scenario/files/file-kind.ts';
import { defineCommand } from '../command.ts';
import { readInput } from '../read-input.ts';
import { parseCheckArguments } from './arguments.ts';

const readHistoryFile = (path: string): string => {
  const text = readInput(path);
  const kind = /invoke/i.test(text) ? 'history' : detectFileKind(text);
  if (kind !== 'history' && kind !== 'unknown') throw new BadInput(1, wrongKindMessages[kind]);
  return cleanHistory(text);
};

/** Runs `quorate check`. */
export const checkCommand = defineCommand(async (args, { write, writeError }) => {
  const { error, exitStatus } = checkFile(parseCheckArguments(args), readHistoryFile, write);
  writeError(error);
  return exitStatus;
});
