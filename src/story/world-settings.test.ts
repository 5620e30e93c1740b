import { expect, it } from 'vitest';
import { latencyByRegion } from '../sim/scenario/regions.ts';
import { regionsFor, roundTripMicros, WORLD_REGIONS } from '../sim/scenario/world-regions.ts';
import { parseStory } from './parse-story.ts';
import { plainVocabulary } from './vocabulary.ts';
import { printWorld } from './world-settings.ts';

const vocabulary = { ...plainVocabulary, protocol: 'raft' };
const read = (line) => {
  const parsed = parseStory(`# Test (ends 1 s)\n${line}\n1 ms c1 put x=1`, vocabulary);
  return parsed.story?.scenario.regions ?? parsed.problems?.[0].sentence;
};
const regions = regionsFor({ n1: 'virginia', c1: 'virginia', n2: 'saopaulo', n3: 'saopaulo' });

it.each([
  `with ${printWorld(regions, vocabulary)}`,
  'With world Virginia n1 c1 | São Paulo n2 n3',
  'with nodes 3, world Virginia: n1, c1, Sao Paulo: n2 and n3, seed 4',
  'with world virginia n1 c1 / sao-paulo n2-n3',
  'with world virginia n1 c1\nwith world "São Paulo" n2 n3',
  'world virginia n1 c1 saopaulo n2 n3',
])('reads %j', (line) => expect(read(line)).toEqual(regions));

it.each([
  ['with world tokio n1', /Did you mean "tokyo"/],
  ['with world tokyo n1 | pune n1', /n1 is placed twice/],
  ['with regions a n1 | b n2, world tokyo n3', /both "world" and "regions"/],
  ['with world', /virginia n1/],
])('refuses %j', (line, message) => expect(read(line)).toMatch(message));

it('keeps the latencies of a regions line with the same names', () => {
  const old = read('with regions virginia n1 | tokyo n2');
  expect([old.placed, old.latencyMicros[0][1]]).toEqual([undefined, [40_000, 50_000]]);
});

it('gives unlisted nodes the regions in turn', () => {
  expect(['n4', 'n5'].map((id) => latencyByRegion(regions, 'n1', id)[0])).toEqual([60_500, 500]);
});

it('never changes the round trips that stories rely on', () => {
  expect(
    WORLD_REGIONS.map(
      (from) => `${from} ${WORLD_REGIONS.map((to) => roundTripMicros(from, to) / 1_000)}`,
    ),
  ).toEqual([
    'california 1,74,174,138,227,110,145',
    'virginia 74,1,121,74,205,172,199',
    'saopaulo 174,121,1,174,307,265,297',
    'dublin 138,74,174,1,148,229,263',
    'pune 227,205,307,148,1,127,151',
    'tokyo 110,172,265,229,127,1,103',
    'sydney 145,199,297,263,151,103,1',
  ]);
});

const readActions = (lines) => {
  const text = `# Test (ends 1 s)\nwith world virginia n1 n2 c1 | dublin n4 c2\n${lines}`;
  const parsed = parseStory(text, vocabulary);
  return (
    parsed.story?.scenario.script.map(({ intervention }) => intervention) ??
    parsed.problems[0].sentence
  );
};

it.each(['crash', 'restart', 'pause', 'resume', 'wipe'])(
  'applies %s to every server of a region, listed or not',
  (verb) =>
    expect(readActions(`1 ms ${verb} region-virginia`)).toEqual(
      readActions(`1 ms ${verb} n1 n2 n3 n5`),
    ),
);

it('isolates a region with its clients while other links are cut', () => {
  expect(readActions('1 ms cut n1>n2, isolate region-dublin')).toEqual(
    readActions('1 ms cut n1>n2, isolate n4 c2'),
  );
});

it.each(['isolate Virginia', 'crash virginia', 'partition virginia | dublin'])(
  'suggests the selector in "%s"',
  (action) => expect(readActions(`1 ms ${action}`)).toContain('Did you mean "region-virginia"?'),
);

it('refuses more placed nodes than a run can have', () => {
  const lines = Array.from({ length: 1_100 }, (_, index) => `with world tokyo n${index + 1}`);
  expect(read(lines.join('\n'))).toMatch(/more nodes than a run can have/);
});
