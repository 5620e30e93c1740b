import { expect, it } from 'vitest';
import { createTypeChecker } from '../../panels/editor/type-checker.ts';
import { EXAMPLES, withoutTypes } from './examples.testing.ts';

const checker = createTypeChecker('kit');

it.each(EXAMPLES)('underlines nothing in %s, with its types or without', async (_, source) => {
  expect(withoutTypes(source)).not.toMatch(/types:|defineProtocol</);
  for (const each of [source, withoutTypes(source)])
    expect(await checker.findErrors(each)).toEqual([]);
});
