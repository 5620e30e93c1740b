import { withoutUnsavedSteps } from '../../sim/protocol/unsaved-steps.ts';
import type { NodeView, WorldView } from '../../sim/protocol/world-view.ts';

/**
 * Returns a view of the world in which some of the servers' steps are undone. By default these are the steps that a
 * crash kept from reaching the disk.
 */
export const worldWithoutUnsavedSteps = (
  world: WorldView,
  revert: (node: NodeView) => NodeView = withoutUnsavedSteps,
): WorldView =>
  new Proxy(world, {
    get: (target, name: keyof WorldView) => {
      if (name === 'node') return (id: string) => revert(target.node(id));
      const member = target[name];
      return typeof member === 'function' ? member.bind(target) : member;
    },
  });
