import { withoutUnsavedSteps } from '../../sim/protocol/unsaved-steps.ts';
import type { WorldView } from '../../sim/protocol/world-view.ts';

/** Returns the same world, but its crashed servers lack the steps that never reached their disks. */
export const savedWorldOf = (world: WorldView): WorldView =>
  new Proxy(world, {
    get: (target, name: keyof WorldView) => {
      if (name === 'node') return (id: string) => withoutUnsavedSteps(target.node(id));
      const member = target[name];
      return typeof member === 'function' ? member.bind(target) : member;
    },
  });
