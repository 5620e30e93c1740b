import { describe, expect, it } from 'vitest';
import { emptiestCorner, zoomButtonsBox } from './zoom-corner.ts';

const size = { width: 400, height: 300 };

describe('the zoom buttons', () => {
  it('are at the top right if that is free', () => {
    expect(emptiestCorner([], size)).toBe('top right');
  });

  it('move away from obstacles', () => {
    expect(emptiestCorner([zoomButtonsBox('top right', size)], size)).toBe('top left');
    const top = { left: 0, top: 0, right: 400, bottom: 40 };
    expect(emptiestCorner([top], size)).toBe('bottom right');
  });

  it('avoid the lower corners, which hold labels, even if a node comes near', () => {
    const near = { left: 290, top: 36, right: 392, bottom: 140 };
    expect(emptiestCorner([near], size)).toBe('top right');
  });

  it('cover as little as possible when no corner is free', () => {
    const top = { left: 0, top: 0, right: 400, bottom: 40 };
    const most = { left: 0, top: 280, right: 400, bottom: 300 };
    const right = { left: 300, top: 0, right: 400, bottom: 300 };
    expect(emptiestCorner([top, most, right], size)).toBe('bottom left');
  });
});
