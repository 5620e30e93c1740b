// released/types.json is what `describeTypes` gave for releases 6459bfdf, 296e2e54 and 1.1.0 to 1.8.0. A new case goes in a new optional field.
import { expect, it } from 'vitest';
import { temporaryFolder } from '../../cli/testing/temporary-folder.ts';
import { root } from '../tooling/process.mjs';
import pinned from './released/types.json';
import { describeTypes, findTypeChanges } from './testing/public-types.ts';

it('keeps every member of the public types, and the cases of every union', () => {
  const entries = { quorate: 'src/kit/index.ts', engine: 'src/engine.ts' };
  expect(findTypeChanges(pinned, describeTypes(root, entries, pinned))).toEqual([]);
});

it('reports grown unions and lost members at any depth, and accepts compatible changes', () => {
  const typesOf = (text, pins) =>
    describeTypes(temporaryFolder({ 'a.ts': text }), { a: 'a.ts' }, pins);
  const before = typesOf(`
    interface Row { harm?: 'damage'; count: number; old: string }
    export type Event = { kind: 'send' } | { kind: 'drop'; why: 'loss' };
    export declare const judge: (mode: 'fast') => Promise<readonly Row[]>;`);
  const after = `
    interface Renamed { harm?: 'damage' | 'risk'; count: number | null; added?: 'a' | 'b' }
    export type Event = { kind: 'send' } | { kind: 'drop'; why: 'loss' | 'cut' } | { kind: 'wait' };
    export declare const judge: (mode: 'fast' | 'slow', seed?: number) => Promise<readonly Renamed[]>;`;
  expect(findTypeChanges(before, typesOf(after, before))).toEqual([
    'a.Event was {drop}|{send} and is {drop}|{send}|{wait}',
    'a.Event|{drop}.why was "loss" and is "cut"|"loss"',
    'a judge()<0><0>.harm was "damage"|undefined and is "damage"|"risk"|undefined',
    'a judge()<0><0>.count was number and is null|number',
    'a judge()<0><0>.old was string and is gone',
  ]);
});
