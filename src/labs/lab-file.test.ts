import { readFileSync } from 'node:fs';
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { detectFileKind } from '../scenario/files/file-kind.ts';
import { blankLab } from './blank.ts';
import { LabError } from './lab.ts';
import { isLabFile, readLab } from './lab-file.ts';
import { gradeHere } from './testing/grade-here.ts';

const manual = readFileSync(new URL('../docs/writing-labs.md', import.meta.url), 'utf8');
const [, markdown] = /````markdown\n(.*?)````/s.exec(manual);
const { starter } = readLab(markdown);
const solution = starter
  .replace('durable: []', "durable: ['values', 'applied']")
  .replace(
    '// Your code here.',
    'if (!applied.has(id)) values[operation.key] = operation.value; applied.add(id);',
  );

describe('the lab file in the manual', () => {
  it('has its task, hints and checks, however it was saved', () => {
    const { build: _, checks, ...lab } = readLab(markdown);
    expect(lab).toMatchObject({
      id: 'own-a-durable-register',
      hints: [expect.stringContaining('`durable`')],
    });
    expect(lab.task).not.toContain('defineProtocol');
    expect(checks.map(({ kind, title }) => [kind, title])).toEqual([
      ['scenario', 'Keeps a value across a restart'],
    ]);
    expect(readLab(`\uFEFF${markdown.replaceAll('\n', '\r\n')}`)).toMatchObject(lab);
  });

  it.each([
    ['many spaces', `Keeps${' '.repeat(15_000)}a value`, `Keeps${' '.repeat(15_000)}a value`],
    ['brackets', 'Keeps (x) a value', 'Keeps'],
  ])('reads a check’s heading that has %s', (_, heading, title) => {
    const { checks } = readLab(markdown.replace('Keeps a value across a restart', heading));
    expect(checks.map((each) => each.title)).toEqual([title]);
  });

  it.each([
    markdown.replace('# Lab:', '# Lab 2 –'),
    `---\ntitle: Week 2\n---\n<!-- draft -->\n${markdown}`,
    `\`\`\`\`markdown\n${markdown}\`\`\`\``,
  ])('is read below a numbered heading, front matter or a fence: %#', (text) => {
    const { build: _, checks, ...lab } = readLab(markdown);
    expect(isLabFile(text)).toBe(true);
    expect(readLab(text)).toMatchObject({ ...lab, checks: [{ text: checks[0].text }] });
  });

  it('gives a lab or an error with its line, whatever is cut out or put in', () => {
    const piece = fc.constantFrom('', '```', '\n```check\n', '\n', '# ', '~~~', '> ', '\0');
    const edits = fc.array(fc.tuple(fc.nat(markdown.length), fc.nat(80), piece), { maxLength: 4 });
    fc.assert(
      fc.property(edits, (changes) => {
        const text = changes.reduce(
          (done, [at, cut, put]) => done.slice(0, at) + put + done.slice(at + cut),
          markdown,
        );
        try {
          expect(readLab(text).title).not.toBe('');
        } catch (error) {
          if (!(error instanceof LabError)) throw error;
          expect(error.message).toMatch(/^Line \d+: /);
        }
      }),
    );
  });

  it.each([
    `Here is my solution:\n\n\`\`\`ts\n${solution}\`\`\`\n\nRun it with\n\`\`\`sh\nquorate lab check\n\`\`\``,
    `# My solution\n${solution.replace("'values'", '‘values’')}`,
  ])('passes a solution from a chat or a word processor: %#', async (text) => {
    expect(detectFileKind(text)).toBe('solution');
    expect(await gradeHere({ markdown }, text, 1)).toMatchObject({ outcome: 'passed' });
  });

  it('keeps the line numbers of a solution inside a fence', async () => {
    const { problem } = await gradeHere({ markdown }, 'Mine:\n```\nconst a = ;\n```', 1);
    expect(problem).toMatchObject({ line: 3 });
  });

  it('fails the starter and passes a solution', async () => {
    const { checks, outcome } = await gradeHere({ markdown }, starter, 20);
    expect([outcome, checks[0].status]).toEqual(['failed', 'failed']);
    expect(await gradeHere({ markdown }, solution, 20)).toMatchObject({
      outcome: 'passed',
      problem: null,
    });
  });

  it('can judge servers without clients by an invariant', async () => {
    const judge =
      "export default { invariants: [{ name: 'small', holds: (nodes) => nodes.every((n) => n.state.max < 3) }] }";
    const lab = { markdown: `# Lab: Max\n~~~starter\n~~~\n~~~judge\n${judge}\n~~~` };
    expect(await gradeHere(lab, blankLab.starter, 3)).toMatchObject({ outcome: 'passed' });
    const { checks } = await gradeHere(lab, blankLab.starter.replace('max: index', 'max: 3'), 1);
    expect(checks[0].failure.property).toBe('lab-own-max/small');
  });

  it('ignores what the student’s code says about judging', async () => {
    const source = starter.replace(
      'durable: []',
      "specification: 'set', invariants: [], stories: ''",
    );
    const { checks } = await gradeHere({ markdown }, source, 1);
    expect(checks[0].failure.property).toBe('linearizable');
  });

  it.each([
    ['crash n1', 'crush n1', /The lab has a mistake.*Unknown action "crush"/s],
    ["'register'", 'register', /mistake in its judge: Line \d\d: .*not defined/],
  ])('does not blame the student for its own mistake: %s', async (right, wrong, sentence) => {
    const grade = await gradeHere({ markdown: markdown.replace(right, wrong) }, solution, 1);
    expect([grade.outcome, grade.problem.sentence]).toEqual([
      'not graded',
      expect.stringMatching(sentence),
    ]);
  });

  it.each([
    ['# Lab:', '#', /starts with/],
    ['```judge', '```ts', /exactly one block that starts with ```judge/],
    ['```check', '```chek', /^Line \d+: Unknown block "chek". Did you mean "check"/],
    [/```\n+(?=```judge)/, '', /^Line \d+: The block "```starter" is not closed/],
    ['all-succeed', 'succeed', /only the options/],
    ['## Hint', 'x'.repeat(60_000), /at most 60,000/],
  ])('is refused if %s is replaced', (right, wrong, sentence) => {
    expect(() => readLab(markdown.replace(right, wrong))).toThrow(sentence);
  });
});
