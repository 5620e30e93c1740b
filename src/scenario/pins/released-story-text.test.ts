import { describe, expect, it } from 'vitest';
import { loadProtocol } from '../../protocols/index.ts';
import { fileProblemText, readRunnableFile } from '../files/read-file.ts';
import { stopsOf } from '../stories/story-stops.ts';

const read = (...lines: string[]) =>
  readRunnableFile(['# Test (ends 1 s)', ...lines].join('\n'), loadProtocol);

describe('two questions on one caption', () => {
  const questions = ['First?', 'Second?'].flatMap((question) => [
    `ask "${question}" option 1`,
    '- "Yes" -> "Correct."',
    '- "No" -> "Not quite."',
  ]);

  it('are asked in order, each with the caption and its own options', async () => {
    const { scenario } = await read('on abd', '100 ms kill n1 "n1 crashes."', ...questions);
    expect(
      stopsOf(scenario.captions).map(({ text, ask }) => [text, ask.question, ask.options.length]),
    ).toEqual([
      ['n1 crashes.', 'First?', 2],
      ['n1 crashes.', 'Second?', 2],
    ]);
  });

  it('leave an awaited action at the time of the caption', async () => {
    const { scenario } = await read('on abd', '100 ms "Crash n1."', ...questions, 'awaits down n1');
    expect(scenario.captions.filter(({ awaits }) => awaits)).toMatchObject([{ atMicros: 100_000 }]);
  });

  it('may end the story', async () => {
    expect(await read('on abd', '1 s "The end."', ...questions)).toMatchObject({
      kind: 'scenario',
    });
  });
});

describe('a sentence that is read as a setting', () => {
  const notice =
    '"With 3 nodes." is read as a setting. If it is part of the description, put it in quotes.';

  it('gets a notice, and the description continues after it', async () => {
    expect(await read('With 3 nodes.', 'The leader crashes.', 'on raft')).toMatchObject({
      scenario: { nodes: 3 },
      details: { summary: 'The leader crashes.' },
      notices: [{ line: 2, sentence: notice }],
    });
  });

  it('is named beside the errors that it may have caused', async () => {
    const { problem } = await read('With 3 nodes.', 'on raft', '100 ms kill n5');
    expect(fileProblemText(problem).split('\n')).toEqual([
      `Line 2: ${notice}`,
      expect.stringContaining('Line 4: There is no node n5'),
    ]);
  });

  it.each([
    ['"With 3 nodes."', 'on raft'],
    ['With nodes 3', 'on raft'],
    ['on raft', 'With 3 nodes.'],
  ])('is not suspected in %s / %s', async (...lines) => {
    expect(await read(...lines)).toMatchObject({ notices: [] });
  });
});

describe('a description that starts with "Change"', () => {
  it.each([
    'Change pre-vote to on: does the leader still step down?',
    'Change pre-vote to on',
    'change pre-vote to on?',
    'Change preVote to "on" and compare the runs',
    'Change pre-vote to "on"',
    'Change enough-votes to two: who wins?',
    'Change check-quorum: the leader steps down!',
    '- Change time-outs to 1 s (or more)',
    'Run it once, and then\nchange pre-vote to on',
  ])('stays a description: %s', async (text) => {
    const { details, scenario } = await read(text, 'On a slow link, it takes longer.', 'on raft');
    expect(scenario.changes).toBeUndefined();
    expect(details.summary).toBe(`${text.replace('\n', ' ')} On a slow link, it takes longer.`);
  });

  it.each([
    ['change enough-vote to "true"', 'no blank "enough-vote"'],
    ['Change newer-leader to term > trem', 'trem'],
  ])('gets a notice if it may be a mistyped change: %s', async (line, mistake) => {
    expect((await read(line, 'on raft')).notices).toEqual([
      { line: 2, sentence: expect.stringContaining(mistake), isError: true },
    ]);
  });
});
