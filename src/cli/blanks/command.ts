import { Command } from 'commander';
import { loadProtocol, protocols } from '../../protocols/index.ts';
import { unknownProtocolText } from '../../scenario/files/read-file.ts';
import type { Blank } from '../../sim/changes/blank.ts';
import { findProtocolId } from '../../story/protocol-names.ts';
import { requireBlanks } from '../changes.ts';
import { defineCommand, parseArguments, UsageError } from '../command.ts';

const formatBlank = ({ id, original, suggestions, title, variables }: Blank): string =>
  [
    `${id}: ${title}`,
    `  original  ${original}`,
    `  names     ${variables.map(({ name }) => name).join('; ')}`,
    ...suggestions.map((formula) => `  try       --change '${id}=${formula}'`),
    '',
  ].join('\n');

const toJson = ({ id, original, suggestions, title, variables }: Blank): object => ({
  id,
  title,
  original,
  variables: variables.map(({ description, name }) => ({ name, description })),
  suggestions,
});

/** Runs `quorate blanks`. */
export const blanksCommand = defineCommand(async (args, { write }) => {
  const parser = new Command('quorate blanks')
    .description('Lists the conditions and values of an algorithm that --change can retype.')
    .argument('<protocol>', 'a protocol such as raft')
    .option('--json', 'print JSON, with a description of each name');
  const {
    values,
    positionals: [name = ''],
  } = parseArguments<{ json?: true }>(parser, args);
  const protocol = await loadProtocol(findProtocolId(name, protocols) ?? name);
  if (protocol === null) throw new UsageError(unknownProtocolText(name));
  const blanks = requireBlanks(protocol);
  write(
    values.json
      ? `${JSON.stringify(blanks.map(toJson), null, 2)}\n`
      : blanks.map(formatBlank).join('\n'),
  );
  return 0;
});
