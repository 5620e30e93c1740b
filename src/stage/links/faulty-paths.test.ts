import { expect, it } from 'vitest';
import { freePlayOf } from '../../protocols/free-play.ts';
import { loadProtocol } from '../../protocols/index.ts';
import { Run } from '../../sim/run/run.ts';
import { StageViewBuilder } from '../stage-view.ts';
import { layOut, SCREENS } from '../testing/screens.ts';
import { faultyLaneOf, faultyPathsOf } from './faulty-paths.ts';
import { lanePath } from './lanes.ts';

/** Lays out a cluster in which every link into n2 is lossy. */
const open = async (nodes: number) => {
  const protocol = await loadProtocol('gossip');
  const run = Run.start(protocol, { ...freePlayOf(protocol).scenario, nodes });
  const view = new StageViewBuilder().build(run);
  const links = view.members.servers
    .filter((id) => id !== 'n2')
    .map((from) => ({ from, to: 'n2', isBothWays: false, isLossy: true, amounts: '50% lost' }));
  return { links, layout: layOut(run, view, SCREENS[0]).layout };
};

it('draws each of a server’s 24 faulty links whole', async () => {
  const { layout, links } = await open(25);
  expect(faultyPathsOf(layout, links)).toEqual(
    links.map((link) => lanePath(faultyLaneOf(layout, link))),
  );
});

it('keeps a server’s 99 faulty links beside its disc', async () => {
  const { layout, links } = await open(100);
  const centre = layout.points.get('n2');
  const paths = faultyPathsOf(layout, links);
  expect(paths).toHaveLength(99);
  for (const path of paths) {
    const [x, y] = path.split('L')[1].split(' ').map(Number);
    const distance = Math.hypot(x - centre.x, y - centre.y);
    expect(Math.abs(distance - 2 * layout.metrics.radius)).toBeLessThan(1);
  }
});
