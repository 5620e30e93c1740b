import { expect } from 'vitest';
import { type AnyStateMachine, and, not, or, raise, setup } from 'xstate';
import { type ChartGraph, isStateWithin } from './chart-graph.ts';
import { layoutChart } from './chart-layout.ts';
import type { Rectangle } from './edge-routes.ts';
import { xstateSource } from './xstate-source.ts';

/** Evaluates the source that Copy as XState gives, with nothing in scope but its import. */
export const evaluateCopiedXstateSource = (machine: AnyStateMachine): AnyStateMachine =>
  new Function(
    'xstate',
    xstateSource(machine)
      .replace(/^import (.*) from "xstate";/, 'const $1 = xstate;')
      .replace('export const machine =', 'return'),
  )({ and, not, or, raise, setup });

const overlap = (a: Rectangle, b: Rectangle): boolean =>
  a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;

/** Checks that every layout draws each edge between its states, and that no state or label covers another. */
export const expectValidChartLayouts = (graph: ChartGraph, servers: number): void => {
  for (const { edges, states } of layoutChart(graph, servers)) {
    expect(edges).toHaveLength(graph.edges.length);
    const touches = (id: string, { x, y } = { x: Number.NaN, y: Number.NaN }): boolean =>
      states.some(
        (state) => state.id === id && overlap(state, { x: x - 1, y: y - 1, width: 2, height: 2 }),
      );
    expect(
      edges.filter(
        ({ from, to, points }) => !touches(from, points[0]) || !touches(to, points.at(-1)),
      ),
    ).toEqual([]);
    const isMisplaced = (one: (typeof states)[number]): boolean =>
      states.some(
        (other) =>
          overlap(one, other) !==
          (isStateWithin(one.id, other.id) || isStateWithin(other.id, one.id)),
      );
    expect(states.filter(isMisplaced)).toEqual([]);
    const boxes = [
      ...states.filter(({ children }) => children.length === 0),
      ...edges.flatMap(({ label }) => label ?? []),
    ];
    expect(
      boxes.filter((one) => boxes.some((other) => one !== other && overlap(one, other))),
    ).toEqual([]);
  }
};
