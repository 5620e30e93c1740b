import { expect, it, vi } from 'vitest';
import { nodeMetrics } from '../layout/node-metrics.ts';
import { interpolateLayout, LAYOUT_TRANSITION_MILLIS, LayoutTransition } from './glide.ts';

const layoutOf = (radius, x, width = 800) => ({
  size: { width, height: 600 },
  metrics: nodeMetrics('full', radius),
  points: new Map([
    ['n1', { x, y: 100 }],
    ['n2', { x: 700, y: 100 }],
  ]),
  clients: new Map(),
});
const [from, to] = [layoutOf(40, 100), layoutOf(30, 300)];

const createElement = () => {
  const element = {
    animations: [],
    animate(keyframes) {
      const animation = { ...keyframes, startTime: null, currentTime: 0, cancel: vi.fn() };
      element.animations.push(animation);
      return animation;
    },
  };
  return element;
};

const play = (glide = new LayoutTransition({ from, forms: from }, to)) => {
  const [node, onEnd] = [createElement(), vi.fn()];
  const scene = {
    ...createElement(),
    querySelector: (query) => (query.includes('n1') ? node : null),
  };
  glide.play(scene, onEnd);
  return { glide, node, onEnd, pacer: scene.animations[0] };
};

const endsOf = ({ transform }) => [transform[0], transform.at(-1)].map((each) => each.trim());

it('takes a disc from its old place and size to the new ones', () => {
  expect(endsOf(play().node.animations[0])).toEqual([
    'translate(100px,100px) scale(1)',
    'translate(300px,100px) scale(0.75)',
  ]);
});

it('starts where a stage of another scale had its nodes', () => {
  const { metrics, points } = interpolateLayout(layoutOf(20, 100, 400), to, 0);
  expect([points.get('n1'), metrics.radius]).toEqual([{ x: 200, y: 200 }, 40]);
});

it('takes along a cross that appears on the way, in step with the nodes', () => {
  const { glide, pacer } = play();
  pacer.startTime = 1_234;
  const cross = createElement();
  glide.shift(cross, ({ points }) => points.get('n1'), 'translate(300px,100px)');
  expect(cross.animations[0].startTime).toBe(1_234);
  expect(endsOf(cross.animations[0])).toEqual([
    'translate(-200px,0px) translate(300px,100px)',
    'translate(0px,0px) translate(300px,100px)',
  ]);
});

it('keeps its time when its goal changes, and ends once', () => {
  const { glide, node, onEnd, pacer } = play();
  Object.assign(pacer, { startTime: 50, currentTime: LAYOUT_TRANSITION_MILLIS / 2 });
  glide.cancel();
  const next = play(new LayoutTransition(glide.start, layoutOf(30, 500), glide));
  expect(node.animations[0].cancel).toHaveBeenCalled();
  expect(next.node.animations[0].startTime).toBe(50);
  expect(next.glide.layout.points.get('n1').x).toBe(300);
  pacer.onfinish();
  expect([onEnd.mock.calls.length, next.onEnd.mock.calls.length]).toEqual([0, 1]);
});
