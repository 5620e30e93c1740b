import { expect, it } from 'vitest';
import { isAboutDurability } from '../../check/run-lost-writes.ts';
import { monitorsOf, onlyKinds } from '../../kit/monitors/fact-monitors.ts';
import { vocabularyOf } from '../../story/vocabulary.ts';

const property = { id: 'test/property', title: 'Property', claim: 'It holds.' };
const factsOf = (record) => record.facts;
const always = monitorsOf(
  'always',
  Object.assign(() => factsOf, { bears: factsOf }),
);
const neverViolated = () => () => null;

it.each(['relevance', 'heeds'])('`%s` selects the facts that the model checker keeps', (option) => {
  const { watch } = always({ ...property, [option]: onlyKinds('learned') }, neverViolated);
  const relevanceOf = (kind) => watch.heeds({})({ facts: [{ kind }], effects: [] });
  expect(relevanceOf('learned')).toBe('remembered');
  expect(relevanceOf('promised')).toBe('nothing');
});

it.each(['detectsLostWrites', 'tellsOfLoss'])('`%s` marks a durability monitor', (option) => {
  expect(isAboutDurability(always({ ...property, [option]: true }, neverViolated))).toBe(true);
  expect(isAboutDurability(always(property, neverViolated))).toBe(false);
});

it.each(['actions', 'deeds'])('`%s` adds verbs to the story language', (option) => {
  const verbs = { campaign: { kind: 'fireTimer', timer: 'electionTimeout' } };
  const storyWords = { settings: {}, [option]: verbs };
  expect(vocabularyOf({ id: 'test', monitors: [], parameters: [], storyWords }).deeds).toEqual(
    verbs,
  );
});
