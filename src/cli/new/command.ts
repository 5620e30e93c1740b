import { existsSync } from 'node:fs';
import { join, relative } from 'node:path';
import { Command, Option } from 'commander';
import { protocols } from '../../protocols/index.ts';
import { idProblem } from '../../protocols/registry.ts';
import { defineCommand, parseArguments, UsageError } from '../command.ts';
import { writeOutput } from '../output/write-output.ts';
import { packageRoot } from '../package-info.ts';
import { EXAMPLE_NAMES, exampleTemplate, protocolTemplate, tsconfigTemplate } from './template.ts';

const DEFAULT_NAME = 'mine';

/** Runs `quorate new`. It never overwrites a file. */
export const newCommand = defineCommand(async (args, { write }) => {
  const parser = new Command('quorate new')
    .description(
      'Creates a working protocol in the current folder, and a tsconfig.json if there is none.',
    )
    .argument('[name]', 'the protocol ID and file name', DEFAULT_NAME)
    .addOption(new Option('--example <name>', 'start from an example').choices(EXAMPLE_NAMES))
    .addOption(
      new Option('--machine', 'start from an XState machine: the example "election"').conflicts(
        'example',
      ),
    );
  const { positionals, values } = parseArguments<{ example?: string; machine?: true }>(
    parser,
    args,
  );
  const example = values.machine ? 'election' : values.example;
  const [name = DEFAULT_NAME] = positionals;
  const id = name.replace(/^\.\/|\.ts$/g, '');
  const file = `${id}.ts`;
  const problem = idProblem(id, protocols);
  if (problem !== null) throw new UsageError(problem);
  if (existsSync(file)) throw new UsageError(`${file} already exists. Choose another name.`);
  writeOutput(file, example ? exampleTemplate(example, id) : protocolTemplate(id));
  write(`Created ${file}.\n`);
  if (!existsSync('tsconfig.json')) {
    const types = relative('.', join(packageRoot, 'lib/types/kit/index.d.ts')).replaceAll(
      '\\',
      '/',
    );
    writeOutput('tsconfig.json', tsconfigTemplate(`./${types}`));
    write('Created tsconfig.json.\n');
  }
  const test = example
    ? `test ./${file}`
    : `hunt ${id}/playground --protocol ./${file} --for linearizable --seeds 200`;
  write(`
Watch it:  npx quorate serve --protocol ./${file}
Test it:   npx quorate ${test}

The guide is under Help, "Write a protocol".
`);
  return 0;
});
