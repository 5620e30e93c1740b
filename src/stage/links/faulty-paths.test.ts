import { expect, it } from 'vitest';
import { freePlayOf } from '../../protocols/free-play.ts';
import { loadProtocol } from '../../protocols/index.ts';
import { Run } from '../../sim/run/run.ts';
import { StageViewModelBuilder } from '../stage-view.ts';
import { layOutRunAsPage, STORY_STAGE_SIZES } from '../testing/screens.ts';
import { laneOfFaultyLink, svgPathsOfFaultyLinks } from './faulty-paths.ts';
import { lanePath } from './lanes.ts';

/** Lays out a cluster in which every link into n2 is lossy. */
const open = async (nodes: number) => {
  const protocol = await loadProtocol('gossip');
  const run = Run.start(protocol, { ...freePlayOf(protocol).scenario, nodes });
  const view = new StageViewModelBuilder().build(run);
  const links = view.members.servers
    .filter((id) => id !== 'n2')
    .map((from) => ({ from, to: 'n2', isBothWays: false, isLossy: true, amounts: '50% lost' }));
  return { links, layout: layOutRunAsPage(run, view, STORY_STAGE_SIZES[0]).layout };
};

it('draws each of a server’s 24 faulty links whole', async () => {
  const { layout, links } = await open(25);
  expect(svgPathsOfFaultyLinks(layout, links)).toEqual(
    links.map((link) => lanePath(laneOfFaultyLink(layout, link))),
  );
});

it('keeps a server’s 99 faulty links beside its disc', async () => {
  const { layout, links } = await open(100);
  const centre = layout.points.get('n2');
  const paths = svgPathsOfFaultyLinks(layout, links);
  expect(paths).toHaveLength(99);
  for (const path of paths) {
    const [x, y] = path.split('L')[1].split(' ').map(Number);
    const distance = Math.hypot(x - centre.x, y - centre.y);
    expect(Math.abs(distance - 2 * layout.metrics.radius)).toBeLessThan(1);
  }
});
