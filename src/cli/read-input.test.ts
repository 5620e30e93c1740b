import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { expect, it } from 'vitest';
import { quorateCommand } from './main.ts';
import { readInput } from './read-input.ts';
import { temporaryFolder } from './testing/temporary-folder.ts';

const OTHER_FILES = [
  Buffer.from('\x8cwietna praca', 'latin1'),
  Buffer.from('\ufeffon raft', 'utf16le'),
  Buffer.from('on raft', 'utf16le'),
  Buffer.from('on raft', 'utf16le').swap16(),
  gzipSync('on raft'),
];

/** Runs a command in which `@` stands for a new folder, whose file `in.ts` has these bytes. */
const run = async (command: string, bytes: Uint8Array) => {
  const folder = temporaryFolder({ 'week.txt': '# Assignment: Week 1\n- labs/unique-ids\n' });
  writeFileSync(join(folder, 'in.ts'), bytes);
  let text = '';
  const write = (part: string) => (text += part);
  const args = command.split(' ').map((word) => word.replace('@', `${folder}/`));
  return { status: await quorateCommand(args, { write, writeError: write }), text, folder };
};

it('reads UTF-8 without its byte-order mark', () => {
  const folder = temporaryFolder({ a: '\ufeffŚwietna 学生' });
  expect(readInput(join(folder, 'a'))).toBe('Świetna 学生');
});

it.each([
  ['sim @in.ts', 2],
  ['check @in.ts', 2],
  ['test @in.ts', 2],
  ['sweep @in.ts', 2],
  ['export @in.ts --html @out.html', 2],
  ['course export @in.ts --gift @out.gift', 2],
  ['course mark @week.txt @in.ts', 1],
  ['course mark @week.txt @a.json --sheet @in.ts --upload @up', 2],
  ['lab task @in.ts', 2],
  ['lab check unique-ids @', 2],
])('%s names a file in another encoding, and the fix', async (command, status) => {
  for (const bytes of OTHER_FILES)
    expect(await run(command, bytes)).toMatchObject({
      status,
      text: expect.stringMatching(/in\.ts: .*Save it as UTF-8/),
    });
});

it('gives Gradescope no score for code that it cannot decode', async () => {
  const { folder } = await run('lab check unique-ids @ --gradescope @results.json', OTHER_FILES[1]);
  const results = JSON.parse(readFileSync(join(folder, 'results.json'), 'utf8'));
  expect(results.output).toContain('Save it as UTF-8');
  expect(results).not.toHaveProperty('score');
});
