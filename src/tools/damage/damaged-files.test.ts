import { expect, it } from 'vitest';
import { expectOnlyRefusals } from './testing/driver.ts';
import { fileReaders } from './testing/file-readers.ts';
import { historyReaders } from './testing/history-readers.ts';
import { mutateText } from './testing/mutate.ts';
import { defineReader, refuse } from './testing/reader.ts';

it.each([...fileReaders, ...historyReaders])(
  'the $name reader accepts or clearly refuses damaged and stretched text',
  (reader) => expectOnlyRefusals(reader, 100),
);

it.each([
  ['throws', (text) => ({ a: { size: 1 } })[text.split(' ')[0]].size],
  ['leaks a word of JavaScript', (text) => text.startsWith('a ') || refuse(`Got ${text.size}.`)],
  [
    'overflows its stack',
    function count(text) {
      return text.length < 1_000 || count(text) + 1;
    },
  ],
])('the driver finds a reader that %s', async (_, read) => {
  const reader = defineReader('faulty', () => ['a b c'], mutateText, read);
  await expect(expectOnlyRefusals(reader, 100)).rejects.toThrow(
    /^With seed \d+, the faulty reader/,
  );
});
