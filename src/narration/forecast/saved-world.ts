import { withoutUnsavedSteps } from '../../sim/protocol/unsaved-steps.ts';
import type { NodeView, WorldView } from '../../sim/protocol/world-view.ts';

/** Returns the same world, but its servers lack some steps: by default, those that a crash kept from their disks. */
export const savedWorldOf = (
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
