import { expect, it } from 'vitest';
import { readHistory } from '../../check/recorded/read-history.ts';
import { cleanText } from '../../text/clean-text.ts';

it.each([
  '// note\n{"a": [-1, "it’s"]}',
  '# note\n{/* " */ "a": [-1, "it’s",], // "\n}',
  '{\u00a0“a”: [–1, “it’s”]}',
  "{'a': [-1, 'it’s']}",
  'Here:\n```json\n{"a": [-1, "it’s"]}\n```\nDone.',
])('turns %j into JSON on the same lines', (text) => {
  expect(JSON.parse(cleanText(text))).toEqual({ a: [-1, 'it’s'] });
  expect(cleanText(text).split('\n')).toHaveLength(text.split('\n').length);
});

it('leaves the contents of JSON strings alone', () => {
  const json = JSON.stringify({ a: "“b”, // c # d /* e */ \u00a0 –1 ,] \\\" 'f'," });
  expect(cleanText(json)).toBe(json);
});

it.each([
  '{"process":0,"type":"invoke","f":"write","value":"a"}\n{"process":0,"type":"ok","f":"write","value":"a"}',
  '{:process 0 :type :invoke :f :write :value "a"}\n{:process 0 :type :ok :f :write :value "a"}',
])('reads a history with a fence, comments and smart quotes', (text) => {
  const pasted = `\`\`\`\n# first\n${text.replace(/"(.*?)"/g, '“$1”').replace('\n', '\n// second\n')}\n\`\`\``;
  expect(readHistory(cleanText(pasted), null).history).toMatchObject([
    { operation: readHistory(text, null).history[0]?.operation },
  ]);
});
