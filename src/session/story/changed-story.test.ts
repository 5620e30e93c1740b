import { expect, it } from 'vitest';
import { loadProtocol } from '../../protocols/index.ts';
import { stopsOf } from '../../scenario/stories/story-stops.ts';
import { Run } from '../../sim/run/run.ts';
import { captionInRun, closingTextInRun } from './changed-story.ts';
import { questionContextOf } from './question-context.ts';

const raft = await loadProtocol('raft');
const { scenario } = raft.scenarios.find(({ id }) => id === 'figure-8');
const written = stopsOf(scenario.captions).map(({ text }) => text);
const rulesOff = ['raft/commit-only-own-term'];

const captionsWith = (changes): string[] => {
  const run = Run.start(raft, { ...scenario, ...changes });
  return stopsOf(run.scenario.captions).map((stop) => {
    run.advanceTo(stop.atMicros);
    // A new subject at each call would make the page render without end.
    expect(captionInRun(run, stop).subject).toBe(captionInRun(run, stop).subject);
    return captionInRun(run, stop).text;
  });
};

it('tells what happens without a rule, from where that changes the run', () => {
  const captions = captionsWith({ rulesOff });
  expect(captions.slice(0, 4)).toEqual(written.slice(0, 4));
  expect(captions[5]).toMatch(/commit/);
  expect(captions[5]).not.toContain('must not');
  expect(captions.slice(4).filter((text) => written.includes(text))).toEqual([]);
});

it('keeps the captions if the rule makes no difference, or the user has written them', () => {
  expect(captionsWith({ rulesOff: ['raft/pre-vote'] })).toEqual(written);
  const captions = [{ atMicros: 430_000, text: 'Now it commits.' }];
  expect(captionsWith({ rulesOff, captions })).toEqual(['Now it commits.']);
});

it('names the condition of the library’s closing text', () => {
  const story = { ...scenario, afterwards: 'Nothing is lost.' };
  const protocol = { ...raft, scenarios: [{ id: 'figure-8', scenario: story }] };
  const closingWith = (changes) => closingTextInRun(Run.start(protocol, { ...story, ...changes }));
  expect(closingWith({})).toBe('Nothing is lost.');
  expect(closingWith({ rulesOff })).toBe('With the rule on: Nothing is lost.');
  expect(closingWith({ rulesOff, afterwards: 'Mine.' })).toBe('Mine.');
});

it('asks a question about the library’s run once a missing rule has changed this one', () => {
  const { ask } = scenario.captions.findLast((each) => each.ask);
  const askedWith = (changes, question = ask.question) => {
    const story = { protocol: raft, scenario: { ...scenario, ...changes } };
    const context = questionContextOf(story, { ...ask, question });
    return [context.qualify(question), context.scenario.rulesOff ?? []];
  };
  expect(askedWith({})).toEqual([ask.question, []]);
  expect(askedWith({ rulesOff })).toEqual([`With the rule on: ${ask.question}`, []]);
  expect(askedWith({ rulesOff }, 'Mine?')).toEqual(['Mine?', rulesOff]);
});
