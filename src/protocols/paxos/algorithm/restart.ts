import { blanks } from './blanks.ts';
import type { Node } from './state.ts';

/** Decides what survives a restart. The original keeps exactly what it has read from the disk. */
export const restoreState = (node: Node): void => {
  if (node.incarnation === 0) return;
  const { state } = node;
  state.promised = blanks.restartPromised(node, state.promised);
  state.accepted = blanks.restartAccepted(node, state.accepted);
  state.tried = blanks.restartTried(node, state.tried);
};
