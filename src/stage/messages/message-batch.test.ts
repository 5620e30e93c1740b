import { beforeEach, describe, expect, it } from 'vitest';
import type { MessageFamily } from '../../sim/protocol/descriptions.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import type { MessageInFlight } from '../../sim/run/record.ts';
import { inFlight } from '../../sim/testing/records.ts';
import { BatchedMessageRenderer, type MessageRoute } from './message-batch.ts';

/** A path that only remembers what was drawn. */
class Path {
  readonly style = { color: '' };
  readonly isFaded: boolean;
  d = '';
  constructor(isFaded: boolean) {
    this.isFaded = isFaded;
  }
  setAttribute(_name: string, value: string): void {
    this.d = value;
  }
}

const message = (from: string, sequence: number, family: MessageFamily): MessageInFlight =>
  inFlight({ from, sequence, message: { type: family }, arrivesAtMicros: 1_000 });

const describeMessage: Protocol['describeMessage'] = ({ type }) => ({
  family: type as MessageFamily, // as `message` above gives it
  label: type,
  epoch: 1,
  cells: [],
});
// The batch only calls the protocol's `describeMessage`.
const protocol = { describeMessage } as Protocol;

const guide: MessageRoute = {
  lane: {
    start: { x: 0, y: 0 },
    control: { x: 50, y: 0 },
    end: { x: 100, y: 0 },
    degrees: 0,
  },
  cutShare: 0.5,
};

const nobody = (): boolean => false;

let paths: Path[] = [];
let crowd: BatchedMessageRenderer;

beforeEach(() => {
  paths = [];
  // There is no DOM here, and the batch uses only what the stubs provide.
  const layer = { append: () => undefined } as unknown as SVGGElement;
  crowd = new BatchedMessageRenderer(layer, (_isHollow, isFaded) => {
    const path = new Path(isFaded);
    paths.push(path);
    return path as unknown as SVGPathElement;
  });
});

describe('a message batch', () => {
  it('has one path for each family, with a mark where each message is', () => {
    const all = [message('n1', 1, 'data'), message('n1', 2, 'data'), message('n1', 3, 'vote')];
    crowd.show(all, protocol, () => guide, true, nobody);
    crowd.draw(500);
    expect(paths).toHaveLength(2);
    expect(paths[0]?.d.match(/M50 0/g)).toHaveLength(2);
    expect(paths[1]?.d.match(/M50 0/g)).toHaveLength(1);
  });

  it('drops messages that have arrived', () => {
    const all = [message('n1', 1, 'data'), message('n1', 2, 'data')];
    crowd.show(all, protocol, () => guide, true, nobody);
    crowd.show(all.slice(1), protocol, () => guide, false, nobody);
    crowd.draw(0);
    expect(paths[0]?.d.match(/M/g)).toHaveLength(1);
    crowd.show([], protocol, () => guide, false, nobody);
    crowd.draw(0);
    expect(paths[0]?.d).toBe('');
  });

  it('fades messages outside the highlight, and restores them', () => {
    const all = [message('n1', 1, 'data'), message('n1', 2, 'data')];
    const marksOf = (isFaded: boolean): number =>
      paths
        .filter((path) => path.isFaded === isFaded)
        .reduce((sum, { d }) => sum + (d.match(/M/g)?.length ?? 0), 0);
    crowd.show(all, protocol, () => guide, true, nobody);
    crowd.show(
      all,
      protocol,
      () => guide,
      false,
      ({ sequence }) => sequence === 2,
    );
    crowd.draw(0);
    expect([marksOf(false), marksOf(true)]).toEqual([1, 1]);
    crowd.show(all, protocol, () => guide, false, nobody);
    crowd.draw(0);
    expect([marksOf(false), marksOf(true)]).toEqual([2, 0]);
  });

  it('finds the message under the pointer, and a message’s position', () => {
    crowd.show([message('n1', 1, 'data')], protocol, () => guide, true, nobody);
    expect(crowd.messageAt({ x: 24, y: 3 }, 250, 10)).toBe('n1>n2#1');
    expect(crowd.messageAt({ x: 60, y: 3 }, 250, 10)).toBeNull();
    expect(crowd.placeOf('n1>n2#1', 250)).toEqual({ x: 25, y: 0 });
    expect(crowd.placeOf('n1>n2#9', 250)).toBeNull();
  });
});
