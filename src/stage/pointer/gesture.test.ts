import { describe, expect, it } from 'vitest';
import { type StageDragState, updateStageDrag } from './gesture.ts';

const onGround: StageDragState = { kind: 'press', at: { x: 100, y: 100 }, grip: null };
const onNode: StageDragState = {
  kind: 'press',
  at: { x: 100, y: 100 },
  grip: { node: 'n1', offset: { x: -4, y: 3 } },
};

describe('a pointer on the stage', () => {
  it('is only a press while it barely moves', () => {
    expect(updateStageDrag(onGround, { x: 103, y: 103 })).toBe(onGround);
    expect(updateStageDrag(onNode, { x: 103, y: 103 })).toBe(onNode);
  });

  it('drags the pressed node, which keeps its offset from the pointer', () => {
    const moving = updateStageDrag(onNode, { x: 150, y: 100 });
    expect(moving).toMatchObject({ kind: 'move', node: 'n1', to: { x: 146, y: 103 } });
    expect(updateStageDrag(moving, { x: 101, y: 100 })).toMatchObject({ to: { x: 97, y: 103 } });
  });

  it('draws a partition line when pressed on the background', () => {
    const slice = updateStageDrag(onGround, { x: 110, y: 100 });
    expect(slice).toEqual({
      kind: 'slice',
      line: [
        { x: 100, y: 100 },
        { x: 110, y: 100 },
      ],
    });
    expect(updateStageDrag(slice, { x: 130, y: 100 })).toMatchObject({
      line: [{ x: 100 }, { x: 110 }, { x: 130 }],
    });
  });
});
