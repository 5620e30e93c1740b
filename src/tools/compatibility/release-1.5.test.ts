// Release 1.5.0 wrote these addresses and files. Never regenerate them.
import { expect, it } from 'vitest';
import { readPairedView } from '../../scenario/links/paired-view.ts';
import { runCommand } from './testing/command.ts';

it.each(['main', 'all'])('reads the place in a link to %s steps of two runs', (detail) => {
  expect(readPairedView(`?t=5&view=paired&steps=${detail}&then=4.2&at=1.5,1.25`)).toEqual({
    detail,
    sequelMicros: 4_200_000,
    shownMicros: [1_500_000, 1_250_000],
  });
});

it.each([
  ['kafka', 'with acks=-1', '', 'with acknowledge all'],
  ['kafka', '', ' --set acks=1', 'with acknowledge none'],
  ['cassandra', 'with replication_factor=5, R QUORUM, W QUORUM', '', 'with N 5, R 3, W 3'],
])('reads the words of %s: %s%s', async (system, line, flags, plain) => {
  const fingerprintOf = async (settings, options) => {
    const story = `# A write (ends 1 s)\non ${system}\n${settings}\n500 ms c1 put x=1\n`;
    const { output } = await runCommand(`sim story.txt --json${options}`, { 'story.txt': story });
    return JSON.parse(output).fingerprint;
  };
  expect(await fingerprintOf(line, flags)).toBe(await fingerprintOf(plain, ''));
});
