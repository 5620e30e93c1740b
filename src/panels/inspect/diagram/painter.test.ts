import { describe, expect, it } from 'vitest';
import { clippedLabelRightEdge } from './painter.ts';

describe('a label clipped by the window’s left edge', () => {
  const labels = [
    { left: 10, right: 50 },
    { left: 90, right: 130 },
  ];

  it('is hidden as far as it reaches into the window', () => {
    expect(clippedLabelRightEdge(labels, -20)).toBe(30);
    expect(clippedLabelRightEdge(labels, -129)).toBe(1);
  });

  it('does not exist if every label is fully visible or fully hidden', () => {
    expect(clippedLabelRightEdge(labels, -10)).toBe(0);
    expect(clippedLabelRightEdge(labels, -60)).toBe(0);
    expect(clippedLabelRightEdge(labels, 0)).toBe(0);
  });
});
