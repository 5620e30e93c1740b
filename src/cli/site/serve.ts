import {
  defineCommand,
  type ProtocolOption,
  parseArguments,
  parserWithProtocols,
} from '../command.ts';
import { parseInteger } from '../option-values.ts';
import { DEFAULT_PORT } from './address.ts';
import { builtSiteFolder } from './files.ts';
import { liveOverlay } from './live-overlay.ts';
import { serveFolder } from './static-server.mjs';

/** Runs `quorate serve`. The server keeps the process alive after this returns. */
export const serveCommand = defineCommand(async (args, terminal) => {
  const parser = parserWithProtocols('serve')
    .description(
      'Serves the simulator on 127.0.0.1. The page reloads when you save a protocol file.',
    )
    .option(
      '--port <number>',
      `the first port to try; 0 picks a free one (default: ${DEFAULT_PORT})`,
    );
  const { values } = parseArguments<ProtocolOption & { port?: string }>(parser, args);
  const { url } = await serveFolder({
    port: parseInteger('port', values.port, [0, 65_535], DEFAULT_PORT),
    folder: builtSiteFolder(),
    middleware: values.protocol && (await liveOverlay(values.protocol, terminal)),
  });
  terminal.write(`Quorate is running at ${url}\nPress Ctrl+C to stop it.\n`);
  return 0;
});
