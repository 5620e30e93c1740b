import { describe, expect, it } from 'vitest';
import { type StageDragState, updateGesture } from './gesture.ts';

const onGround: StageDragState = { kind: 'press', at: { x: 100, y: 100 }, grip: null };
const onNode: StageDragState = {
  kind: 'press',
  at: { x: 100, y: 100 },
  grip: { node: 'n1', offset: { x: -4, y: 3 } },
};

describe('a pointer on the stage', () => {
  it('is only a press while it barely moves', () => {
    expect(updateGesture(onGround, { x: 103, y: 103 })).toBe(onGround);
    expect(updateGesture(onNode, { x: 103, y: 103 })).toBe(onNode);
  });

  it('drags the pressed node, which keeps its offset from the pointer', () => {
    const moving = updateGesture(onNode, { x: 150, y: 100 });
    expect(moving).toMatchObject({ kind: 'move', node: 'n1', to: { x: 146, y: 103 } });
    expect(updateGesture(moving, { x: 101, y: 100 })).toMatchObject({ to: { x: 97, y: 103 } });
  });

  it('draws a partition line when pressed on the background', () => {
    const slice = updateGesture(onGround, { x: 110, y: 100 });
    expect(slice).toEqual({
      kind: 'slice',
      line: [
        { x: 100, y: 100 },
        { x: 110, y: 100 },
      ],
    });
    expect(updateGesture(slice, { x: 130, y: 100 })).toMatchObject({
      line: [{ x: 100 }, { x: 110 }, { x: 130 }],
    });
  });
});
