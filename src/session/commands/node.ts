import type { NodeId } from '../../sim/data/identifiers.ts';
import type { Run } from '../../sim/run/run.ts';
import { formatShortcut } from '../../text/shortcut.ts';
import { pauseOrResume } from '../actions/node-actions.ts';
import { isIsolated, isolateNode } from '../network/isolate.ts';
import { pageSession } from '../store.ts';
import type { PageCommandsByName } from './command.ts';
import { selectionCommands } from './selection.ts';

/**
 * Creates a command's effect on the selected node. If no node is selected, the effect announces "Select a node first to
 * `purpose`".
 */
const onSelectedNode = (purpose: string, act: (run: Run, node: NodeId) => void) => (): void => {
  const { selection } = pageSession.store.getState();
  const keys = formatShortcut(selectionCommands.chooseByNumber).replace('…', 'to');
  if (selection?.kind === 'node') act(pageSession.playback.theRun(), selection.id);
  else pageSession.announce(`Select a node first (${keys}) to ${purpose}.`);
};

/** The faults that need a selected node. */
export const nodeCommands = {
  togglePause: {
    label: 'Pause or resume the selected node',
    keys: ['Shift+P'],
    run: onSelectedNode('pause or resume it', ({ world }, node) => {
      const intervention = pauseOrResume(world, node);
      if (intervention === null) pageSession.announce(`${node} cannot do that now.`);
      else pageSession.intervene(intervention);
    }),
  },
  isolate: {
    label: 'Isolate the selected node from the other servers',
    keys: ['I'],
    run: onSelectedNode('isolate it', ({ world }, node) => {
      if (isIsolated(world, node)) pageSession.announce(`${node} is already isolated.`);
      else isolateNode(node, pageSession);
    }),
  },
  fireTimer: {
    label: 'Fire the selected node’s timer now',
    keys: ['F'],
    run: onSelectedNode('fire its timer', ({ protocol: { ringTimer }, world }, node) => {
      const isRunning = world.node(node).timers.some(({ name }) => name === ringTimer);
      if (ringTimer === null || !isRunning)
        pageSession.announce(`${node} has no such timer running now.`);
      else pageSession.intervene({ kind: 'fireTimer', node, timer: ringTimer });
    }),
  },
} satisfies PageCommandsByName;
