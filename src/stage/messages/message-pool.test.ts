import { beforeEach, describe, expect, it } from 'vitest';
import type { MessageInFlight } from '../../sim/run/record.ts';
import { inFlight } from '../../sim/testing/records.ts';
import { relay } from '../../sim/testing/relay.ts';
import type { StageLayout } from '../layout/layout.ts';
import { nodeMetrics } from '../layout/node-metrics.ts';
import { laneBetween, laneX, laneY } from '../links/lanes.ts';
import type { RecentlyLostMessage } from '../stage-view.ts';
import { MessageElementPool } from './message-pool.ts';
import type { MessageRouteLayout } from './message-track.ts';

/** A stub with the element members that the pool uses, since there is no DOM here. */
class Mark {
  readonly style: Record<string, string> = {};
  readonly attributes = new Map<string, string>();
  readonly children: Mark[] = [];
  readonly shape: string;

  constructor(shape: string) {
    this.shape = shape;
  }

  cloneNode(): Mark {
    return new Mark(this.shape);
  }

  append(child: Mark): void {
    this.children.push(child);
  }

  appendChild(child: Mark): Mark {
    this.append(child);
    return child;
  }

  querySelector(selector: string): Mark {
    return new Mark(/"(.*)"/.exec(selector)?.[1] ?? '');
  }

  querySelectorAll(): readonly Mark[] {
    return [];
  }

  setAttribute(name: string, value: string): void {
    this.attributes.set(name, value);
  }

  removeAttribute(name: string): void {
    this.attributes.delete(name);
  }

  toggleAttribute(name: string, isOn: boolean): void {
    if (isOn) this.attributes.set(name, '');
    else this.attributes.delete(name);
  }
}

const layout: StageLayout = {
  size: { width: 800, height: 600 },
  metrics: nodeMetrics('full', 30),
  points: new Map([
    ['n1', { x: 100, y: 100 }],
    ['n2', { x: 700, y: 100 }],
    ['n3', { x: 400, y: 500 }],
  ]),
  clients: new Map(),
};
const CUT_SHARE = 0.8;
const ways: MessageRouteLayout = { layout, cutShare: () => CUT_SHARE };

const message = (sequence: number, more: Partial<MessageInFlight> = {}): MessageInFlight =>
  inFlight({ sequence, message: { type: 'token' }, ...more });

let layer: Mark;
let pool: MessageElementPool;

beforeEach(() => {
  layer = new Mark('layer');
  // The pool uses only what the stubs provide.
  pool = new MessageElementPool(
    layer as unknown as SVGGElement,
    new Mark('') as unknown as ParentNode,
    () => 0,
  );
});

const show = (
  messages: readonly MessageInFlight[],
  losses: readonly RecentlyLostMessage[] = [],
): void => pool.show(messages, losses, relay, ways, null);

const shown = (): readonly Mark[] =>
  layer.children.filter(({ style }) => style['display'] !== 'none');

/** Returns the transform of a mark at a fraction of the lane from n1 to n2. */
const placed = (share: number): string => {
  const lane = laneBetween(layout, 'n1', 'n2');
  const tenth = (value: number): number => Math.round(value * 10) / 10;
  return `translate(${tenth(laneX(lane, share))}px,${tenth(laneY(lane, share))}px)`;
};

describe('the marks of messages', () => {
  it('are reused, so a long run needs no more than were ever shown at once', () => {
    for (let sequence = 1; sequence <= 50; sequence++) {
      show([message(sequence), message(sequence + 1, { from: 'n3' })]);
      expect(shown()).toHaveLength(2);
    }
    show([]);
    expect(shown()).toHaveLength(0);
    // New messages are added before those that have arrived are released.
    expect(layer.children).toHaveLength(4);
  });

  it('carry their message’s ID until they are released', () => {
    show([message(1)]);
    expect(shown()[0]?.attributes.get('data-message')).toBe('n1>n2#1');
    show([]);
    expect(layer.children[0]?.attributes.has('data-message')).toBe(false);
    expect(pool.placeOf('n1>n2#1', 0)).toBeNull();
    show([message(2)]);
    expect(shown()[0]?.attributes.get('data-message')).toBe('n1>n2#2');
  });

  it('are where their messages are at the moment drawn', () => {
    show([message(1)]);
    pool.draw(2_500);
    expect(shown()[0]?.style['transform']).toBe(placed(0.25));
  });
});

describe('the crosses of lost messages', () => {
  const loss = (atMicros: number, atCut: boolean): RecentlyLostMessage => ({
    message: message(1, { diesAtMicros: atMicros, lossReason: atCut ? 'cut' : 'loss' }),
    atMicros,
    atCut,
  });

  it('appear where the message was lost', () => {
    show([], [loss(3_000, false)]);
    expect(shown()[0]?.style['transform']).toBe(placed(0.3));
  });

  it('appear at the cut if it was sent on a cut link', () => {
    show([], [loss(5_000, true)]);
    expect(shown()[0]?.style['transform']).toBe(placed(CUT_SHARE));
  });

  it('fade, and are released and reused', () => {
    show([], [loss(3_000, false), loss(4_000, false)]);
    pool.draw(3_000);
    expect(shown().map(({ style }) => style['strokeOpacity'])).toEqual(['1', '0']);
    show([], [loss(6_000, false)]);
    expect(shown()).toHaveLength(1);
    expect(shown()[0]?.style['transform']).toBe(placed(0.6));
    expect(layer.children).toHaveLength(2);
  });
});

it('lists the messages that cover each other in the order in which they were sent', () => {
  const together = { from: 'n1', to: 'n2', sentAtMicros: 0, arrivesAtMicros: 1_000 };
  const ahead = message(1, { ...together, arrivesAtMicros: 600 });
  pool.show([message(3, together), message(2, together), ahead], [], relay, ways, null);
  expect(pool.stackAt('n1>n2#3', 500)).toEqual(['n1>n2#2', 'n1>n2#3']);
  expect(pool.stackAt('n1>n2#1', 500)).toEqual(['n1>n2#1']);
});
