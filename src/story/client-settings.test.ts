import { expect, it } from 'vitest';
import { parseStory } from './parse-story.ts';
import { printStory } from './print-story.ts';
import { plainVocabulary } from './vocabulary.ts';

const vocabulary = { ...plainVocabulary, protocol: 'raft' };
const read = (lines: string) => parseStory(`# Clients (ends 3 s)\n${lines}`, vocabulary).story;

it.each([
  'partition n1 n2 c1 | n3 n4 n5 c2',
  'cut c2-n1',
  'mend n1>c2',
  'isolate c2',
  'link c2>n1 latency 100 ms',
  'c2 put x=1',
])('creates the clients up to the one that "%s" names', (action) => {
  const story = read(`1 s ${action}`);
  expect(story.scenario.clients).toHaveLength(2);
  expect(parseStory(printStory(story, vocabulary), vocabulary).story.scenario).toEqual(
    story.scenario,
  );
});

it('keeps a stated number of clients, and creates none for a server', () => {
  expect(read('with clients 1\n1 s cut c2-n1').scenario.clients).toHaveLength(1);
  expect(read('1 s cut n2-n1').scenario.clients).toEqual([]);
});
