import { standalone } from '../../standalone/page.ts';
import { cameraCommands } from './camera.ts';
import type { PageCommand, PageCommandsByName } from './command.ts';
import { crashCommands } from './crash.ts';
import { dismissCommands } from './dismiss.ts';
import { historyCommands } from './history.ts';
import { inspectCommands } from './inspect.ts';
import { messageCommands } from './message.ts';
import { networkCommands } from './network.ts';
import { nodeCommands } from './node.ts';
import { pageCommands } from './page.ts';
import { playbackCommands } from './playback.ts';
import { presentCommands } from './present.ts';
import { remoteCommands } from './remote.ts';
import { requestCommands } from './requests.ts';
import { seekCommands } from './seek.ts';
import { selectionCommands } from './selection.ts';
import { shareCommands } from './share.ts';
import { sideViewCommands } from './side-view.ts';
import { speedCommands } from './speed.ts';
import { themeCommands } from './theme.ts';

const listOf = (...files: readonly PageCommandsByName[]): readonly PageCommand[] =>
  files.flatMap((commands) => Object.values(commands));

/**
 * Every command, under its heading in the list of shortcuts. A component imports only the file of the command that
 * it shows, so that the others load after the first frame.
 */
export const COMMANDS_BY_HEADING: Readonly<Record<string, readonly PageCommand[]>> = {
  Time: listOf(playbackCommands, seekCommands, historyCommands, speedCommands),
  View: listOf(cameraCommands, sideViewCommands),
  Choose: listOf(selectionCommands, dismissCommands),
  Node: listOf(crashCommands, nodeCommands),
  Network: listOf(networkCommands),
  Message: listOf(messageCommands),
  Clients: listOf(requestCommands),
  // An exported file has no address that others could open.
  Page: listOf(pageCommands, inspectCommands, standalone ? {} : shareCommands, themeCommands),
  Presenting: listOf(presentCommands, remoteCommands),
};

/** Every command. */
export const ALL_COMMANDS: readonly PageCommand[] = Object.values(COMMANDS_BY_HEADING).flat();
