import { expect, it } from 'vitest';
import { figureInput } from '../../../kit/figures/input.ts';
import { storyRun } from '../../testing/scenario-runs.ts';
import { gossip } from '../index.ts';
import { figures } from '../teaching/figure.ts';

it.each([
  [22, 4],
  [27, 3],
])(
  'counts a site that crashes at %d ms only if its disk has the update',
  (atMillis, susceptible) => {
    const run = storyRun(
      gossip,
      `# (ends 28 ms)\nwith nodes 4, latency 10 ms, disks 5 ms\n10 ms c1 put x=1 to n1\n${atMillis} ms crash n1`,
    );
    expect(figures(figureInput(run)).at(-1).diagrams[0].series[0].points.at(-1)[1]).toBe(
      susceptible,
    );
  },
);
