import { it } from 'vitest';
import { expectOnlyRefusals } from './testing/driver.ts';
import { runReaders } from './testing/run-readers.ts';

it.each(runReaders)(
  'the $name reader accepts or clearly refuses damaged and stretched text',
  (reader) => expectOnlyRefusals(reader, 30),
);
