import { describe, expect, it } from 'vitest';
import { compare } from '../../compare/compare.ts';
import type { ProtocolComparison } from '../../compare/table/comparison.ts';
import { localWorker } from '../../compare/testing/local-worker.ts';
import { loadProtocol } from '../../protocols/index.ts';
import { decodeLink } from '../../scenario/links/link.ts';
import { parseCompareArguments } from './arguments.ts';
import { compareCommand } from './command.ts';

const command = async (...words: readonly string[]) => {
  let output = '';
  let complaints = '';
  const status = await compareCommand(
    words,
    {
      write: (text) => {
        output += text;
      },
      writeError: (text) => {
        complaints += text;
      },
    },
    () => [localWorker()],
  );
  return { status, output, complaints };
};

const words = ['--story', 'leader-cut-off', '--protocols', 'raft,multi-master', '--seeds', '1..3'];

describe('the compare command', () => {
  it('gives the numbers that the page’s function gives, and links to their runs', async () => {
    const asked = await parseCompareArguments(words);
    let last: ProtocolComparison | null = null;
    for await (const state of compare(asked.order, { loadProtocol, workers: [localWorker()] }))
      last = state;
    const { output, status } = await command(...words, '--json');
    expect(status).toBe(0);
    const { links, ...comparison } = JSON.parse(output);
    expect(comparison).toEqual(JSON.parse(JSON.stringify(last)));
    const [some] = Object.values(links[0]);
    expect(decodeLink(String(some)).kind).toBe('scenario');
  });

  it('prints a table as text, Markdown and CSV', async () => {
    const [text, markdown, csv] = await Promise.all(
      [[], ['--markdown'], ['--csv']].map((form) => command(...words, '--seeds', '1', ...form)),
    );
    expect(text?.output).toMatch(/Consistency +linearizable/);
    expect(markdown?.output).toMatch(/^\| {2}\| Raft \| Multi-master \|/);
    expect(csv?.output).toMatch(/^,Raft,Multi-master\r\n/);
  });

  it.each([
    [['--protocols', 'raft'], /--story is missing/],
    [['--story', 'zap', '--protocols', 'raft'], /no story “zap”/],
    [['--story', 'calm'], /--protocols is missing/],
    [['--story', 'calm', '--protocols', 'zap'], /Unknown protocol "zap"/],
    [['--story', 'calm', '--protocols', 'raft:batchSize=0'], /batchSize/],
    [['--story', 'calm', '--protocols', 'raft', '--seeds', '9..1'], /--seeds must be/],
    [['--story', 'calm', '--protocols', 'raft', '--mix', '0:0'], /--mix must be/],
  ])('says what is wrong with %j', async (given, sentence) => {
    const { complaints, status } = await command(...given);
    expect(status).toBe(2);
    expect(complaints).toMatch(sentence);
  });

  it('parses settings and rules after a protocol’s name', async () => {
    const asked = await parseCompareArguments([
      ...['--story', 'calm', '--protocols'],
      'primary-backup:acknowledge=none:failureTimeout=300ms,raft:-raft/one-vote-a-term',
    ]);
    expect(asked).toMatchObject({
      order: {
        contenders: [
          {
            protocol: 'primary-backup',
            parameters: { acknowledge: 'none', failureTimeout: 300_000 },
          },
          { protocol: 'raft', rulesOff: ['raft/one-vote-a-term'] },
        ],
      },
    });
  });
});
