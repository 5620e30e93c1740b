import { expect, it } from 'vitest';
import { defineProtocol } from '../kit/index.ts';
import lockService from '../kit/testing/lock-service.ts';
import { scenarioOf } from '../protocols/testing/scenario-runs.ts';
import { encodeLink } from '../scenario/links/encode-link.ts';
import { decodeLink } from '../scenario/links/link.ts';
import { parseScenario } from '../scenario/schema/schema.ts';
import type { Scenario } from '../sim/scenario/scenario.ts';
import { parseStory } from '../story/parse-story.ts';
import { printStory, storyOfScenario } from '../story/print-story.ts';
import { vocabularyOf } from '../story/vocabulary.ts';
import { boundsFor } from './bounds.ts';
import { explore } from './explore/explore.ts';
import { firstFind } from './testing/plans.ts';

const scenario = scenarioOf(lockService, 'playground');
const vocabulary = vocabularyOf({
  ...lockService,
  operations: ['elect()', 'lock(key)', 'broadcast(value)', 'publish(key+value)'],
});

const parse = (text: string): Scenario => {
  const parsed = parseStory(text, vocabulary);
  if (parsed.kind !== 'story') throw new Error(JSON.stringify(parsed));
  return parsed.story.scenario;
};

it('keeps custom operations through stories, JSON and links', () => {
  const story = parse(`# Custom (ends 1 s)
    with c1 lock elect on x every 100 ms
    1 ms c1 elect "A caption."
    2 ms c1 lock x to n2
    3 ms c1 broadcast "two words"
    4 ms c1 publish x=7`);
  expect(story.script.map(({ intervention }) => intervention)).toMatchObject([
    { operation: { kind: 'elect()' } },
    { operation: { kind: 'lock(key)', key: 'x' }, to: 'n2' },
    { operation: { kind: 'broadcast(value)', value: 'two words' } },
    { operation: { kind: 'publish(key+value)', key: 'x', value: '7' } },
  ]);
  expect(parse(printStory(storyOfScenario(story), vocabulary))).toEqual(story);
  expect(parseScenario(JSON.parse(JSON.stringify(story)))).toMatchObject({ scenario: story });
  const link = encodeLink({ scenario: story, atMicros: 0, eventCount: null }, []);
  expect(link.kind === 'link' && decodeLink(link.hash)).toMatchObject({ scenario: story });
});

it('rejects a misspelt custom operation and a missing argument', () => {
  expect(() => parse('# Typo\n1 ms c1 lokc x')).toThrow(/Did you mean.*lock/);
  const intervention = { kind: 'operation', client: 'c1', operation: { kind: 'lock(key)' } };
  expect(parseScenario({ ...scenario, script: [{ atMicros: 0, intervention }] }).kind).toBe(
    'problem',
  );
});

it('finds a violated invariant by random search over custom operations', () => {
  const plan = {
    protocol: lockService,
    scenario,
    target: { kind: 'any', id: 'any' },
    bounds: boundsFor(lockService, scenario),
  } as const;
  expect(firstFind(plan, 50).sighting.verdict).toBe('lock-service/mutual-exclusion');
});

it('names the node and event when a handler throws during model checking', () => {
  const faulty = defineProtocol({
    id: 'faulty',
    initialState: () => ({}),
    start: (node) => node.broadcast({ type: 'ping' }),
    states: { running: { ping: () => JSON.parse('') } },
  });
  expect(() =>
    explore(faulty, scenarioOf(faulty, 'playground'), {
      depth: 10,
      timers: 0,
      crashes: 0,
      states: 100,
    }),
  ).toThrow(/n\d failed while handling "ping" from n\d/);
});
