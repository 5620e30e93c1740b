import { expect, it } from 'vitest';
import { explore } from '../../hunt/explore/explore.ts';
import { optionsToCompareWithOriginal } from '../../narration/messages/shadow.ts';
import {
  applySettingsToScenario,
  ruleSwitchChange,
  scenarioWithoutActions,
} from '../../narration/setup.ts';
import { peerReachabilityOf } from '../../narration/text/why-not.ts';
import { raft } from '../../protocols/raft/index.ts';
import { underRules } from '../../sim/protocol/under-rules.ts';
import { Run } from '../../sim/run/run.ts';
import { parseStory } from '../../story/parse-story.ts';
import { printStory } from '../../story/print-story.ts';
import { vocabularyOf } from '../../story/vocabulary.ts';
import { describeModifications } from '../text/disabled-rules.ts';

const words = vocabularyOf(raft);
const { story } = parseStory(
  `# A late switch (ends 2 s)
with clients 1, rules-off-from 1 s
without raft/majority
500 ms c1 put x=1
1.2 s c1 put x=2`,
  words,
);
const { scenario } = story;

it('keeps the time of the switch in a printed story and in its label', () => {
  expect(parseStory(printStory(story, words), words).story.scenario.rulesOffFromMicros).toBe(1e6);
  expect(describeModifications(raft, scenario)).toBe(
    'modified Raft: Majority quorums off from 1.000 s',
  );
});

it.each([
  [999_999, false],
  [1_000_000, true],
])('explains the cluster at %i µs by the rules of that time', (micros, isOff) => {
  const run = Run.start(raft, scenario);
  run.advanceTo(micros);
  expect(underRules(raft, scenario, [], micros).describePart(2, 5).able).toBe(isOff);
  expect(peerReachabilityOf(run, 'n1').rulesOff.includes('raft/majority')).toBe(isOff);
});

it('finds steps that differ only after the switch, and none with all rules on', () => {
  const listTimes = (given) => {
    const { options, steps } = optionsToCompareWithOriginal(raft, given);
    Run.start(raft, given, options).advanceTo(given.untilMicros);
    return steps.map(({ taken }) => taken.atMicros);
  };
  expect(listTimes(scenario)[0]).toBeGreaterThan(1_200_000);
  expect(listTimes({ ...scenario, rulesOff: [], rulesOffFromMicros: 0 })).toEqual([]);
});

it('drops the time when the setup changes', () => {
  for (const each of [
    scenarioWithoutActions(scenario),
    applySettingsToScenario(scenario, ruleSwitchChange(scenario, 'raft/pre-vote', false)),
  ])
    expect(each).not.toHaveProperty('rulesOffFromMicros');
});

it('is refused by model checking and in a challenge', () => {
  expect(() => explore(raft, scenario, {})).toThrow('Model checking has no clock');
  const challenge = { goal: 'Lose a write.', conditions: [], allowances: [] };
  expect(() => Run.start(raft, { ...scenario, challenge })).toThrow('A challenge cannot switch');
});
