import { expect, it } from 'vitest';
import { loadProtocol } from '../../protocols/index.ts';
import { boxesOverlap, distanceToBox } from '../layout/geometry.ts';
import { composeStage } from '../testing/compose.ts';
import { playWriteCrashAndPartition } from '../testing/messy-run.ts';
import { FREE_PLAY_STAGE_SIZES } from '../testing/screens.ts';
import { stageViewModelOf } from '../use-stage.ts';
import { laggingReplicas } from './marked-replicas.ts';
import { placeLaggingTags } from './place-tags.ts';

it.each([
  ['raft', 5, [1, 2]],
  ['raft', 7, [1]],
  ['multi-master', 5, [2, 3]],
])('keeps the tags of %s with %i servers off every ring and all text', async (id, nodes, seeds) => {
  const protocol = await loadProtocol(id);
  const faults: string[] = [];
  let tagCount = 0;
  for (const seed of seeds)
    await playWriteCrashAndPartition(protocol, seed, { nodes }, ({ run, session }) => {
      const state = session.store.getState();
      const view = stageViewModelOf(state);
      const ids = laggingReplicas(run(), view, false);
      for (const window of ids.length > 0 ? FREE_PLAY_STAGE_SIZES : []) {
        const stage = composeStage(state, window);
        const { metrics, points } = stage.layout;
        const discs = view.members.servers.map((server) => points.get(server));
        const words = stage.texts.filter((box) =>
          discs.every((disc) => distanceToBox(disc, box) > 0),
        );
        const tags = [...placeLaggingTags(ids, view, stage)];
        tagCount += tags.length;
        for (const [server, box] of tags) {
          const others = tags.filter(([other]) => other !== server).map(([, each]) => each);
          if (
            discs.some((disc) => distanceToBox(disc, box) < metrics.radius) ||
            [...words, ...others].some((other) => boxesOverlap(box, other))
          )
            faults.push(`${server} in ${window.name}, seed ${seed}, at ${run().nowMicros}`);
        }
      }
    });
  expect(tagCount).toBeGreaterThan(0);
  expect(faults).toEqual([]);
});
