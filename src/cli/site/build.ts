import {
  defineCommand,
  type ProtocolOption,
  parseArguments,
  parserWithProtocols,
} from '../command.ts';
import { loadCustomProtocols } from '../custom/load.ts';
import { authorWarnings, formatWarnings } from '../custom/warnings.ts';
import { writeFolder } from '../output/write-folder.ts';
import { createOverlay, readBuiltSite } from './files.ts';

/** Runs `quorate build`. */
export const buildCommand = defineCommand(async (args, { write, writeError }) => {
  const parser = parserWithProtocols('build')
    .description('Writes the static site to a folder. Your other files in that folder are kept.')
    .option('--out <folder>', 'the folder to write to', 'site');
  const { values } = parseArguments<ProtocolOption & { out: string }>(parser, args);
  const custom = await loadCustomProtocols(values.protocol);
  for (const protocol of custom?.protocols ?? [])
    writeError(formatWarnings(await authorWarnings(protocol)));
  const files = new Map([
    ...readBuiltSite(),
    ...(custom ? (await createOverlay(custom)).files : []),
  ]);
  // Pages and the service worker name the assets, so a site that is being served gets those first.
  const assets = [...files].filter(([path]) => path.startsWith('assets/'));
  writeFolder(values.out, new Map([...assets, ...files]));
  write(`Wrote ${files.size} files to ${values.out}. Upload that folder to any static host.\n`);
  return 0;
});
