import { expect, it } from 'vitest';
import { findDeepNesting } from './nesting.ts';

it.each(['- ', '> ', '>', '1. ', '* > '])('finds a line that nests "%s" too deeply', (marker) => {
  expect(findDeepNesting(`A list:\n${marker.repeat(1_900)}x`)?.line).toBe(2);
  expect(findDeepNesting(`${marker.repeat(20)}x`)).toBeUndefined();
});

it('accepts a long horizontal rule', () => {
  expect(findDeepNesting('- '.repeat(200))).toBeUndefined();
});
