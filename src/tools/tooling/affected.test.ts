import { expect, it } from 'vitest';
import { describeSelection, selectAffected, toInvocation } from './affected.mjs';

const sources = new Map(
  Object.entries({
    'src/kit/timer.ts': '// See guide.md.',
    'src/protocols/index.ts': "import('./base/index.ts'); import('./other/index.ts');",
    'src/protocols/base/index.ts': '',
    'src/protocols/base/base.test.ts': "import './index.ts';",
    'src/protocols/derived/index.ts': "import '../base/index.ts';",
    'src/protocols/other/index.ts': "import '../../kit/timer.ts';",
    'src/cli/base.test.ts': "import '../protocols/index.ts'; run('base/first-visit');",
    'src/cli/other.test.ts': "import '../protocols/index.ts'; run('other');",
    'src/cli/manual.test.ts': "import.meta.glob('../docs/*.md');",
    'src/stage/view.ts': '',
    'src/stage/types.test.ts': "import type { View } from './view.ts';",
    'src/stage/view.shared.test.ts': "import './view.ts'; import '../protocols/index.ts';",
  }),
);

const select = (...changed: string[]) => selectAffected(changed, sources)!;

const selectWith = (more: Record<string, string>, changed: string) =>
  selectAffected([changed], new Map([...sources, ...Object.entries(more)]))!;

it('selects a changed protocol, those that import it and the tests that name it', () => {
  expect(select('src/protocols/base/index.ts')).toEqual({
    files: ['src/protocols/base/base.test.ts', 'src/cli/base.test.ts'],
    protocols: ['base', 'derived'],
    shared: [],
  });
});

it.each(['src/protocols/other/pins.json', 'src/kit/timer.ts'])(
  'runs the shared tests of the one protocol that depends on %s',
  (path) => expect(toInvocation(select(path)).env).toEqual({ QUORATE_PROTOCOLS: 'other' }),
);

it('runs one shared test for all protocols when the code that it checks changes', () => {
  expect(toInvocation(select('src/stage/view.ts'))).toEqual({
    filters: ['src/protocols/testing/every-folder/'],
    env: { QUORATE_SHARED: 'src/stage/view.shared.test.ts' },
  });
});

it('runs all shared tests when both a protocol and the checked code change', () => {
  expect(toInvocation(select('src/stage/view.ts', 'src/kit/timer.ts')).env).toEqual({});
});

it('selects only the readers of documents when a document changes', () => {
  expect(toInvocation(select('src/docs/guide.md')).filters).toEqual(['src/cli/manual.test.ts']);
});

it.each([
  ['a story in a module', 'lesson.ts', '`on base`', "import './lesson.ts';"],
  ['stored data', 'course.json', '["base/first-visit"]', "import './course.json';"],
  ['a packed link', 'links.json', '["#/s/1/AAAA"]', "import './links.json';"],
  ['a document', 'guide.md', 'sim base', "readFileSync(join(folder, 'guide.md'));"],
  ['the list of protocols', 'empty.ts', '', "import { protocols } from '../protocols/index.ts';"],
  ['a copy of the source', 'empty.ts', '', "cpSync(new URL('../', import.meta.url));"],
])('selects a test that reaches a protocol through %s', (_, name, text, test) => {
  const more = {
    [`src/course/${name}`]: text,
    'src/course/course.test.ts': `import '../protocols/index.ts'; ${test}`,
  };
  const { files, shared } = selectWith(more, 'src/protocols/base/index.ts');
  expect(files).toContain('src/course/course.test.ts');
  expect(shared).toEqual([]);
});

it('selects every shared test when code that their runner imports changes', () => {
  const more = { 'src/protocols/testing/every-folder/shard.ts': "import './runs.ts';" };
  expect(selectWith(more, 'src/protocols/testing/every-folder/runs.ts').shared).toEqual([
    'src/stage/view.shared.test.ts',
  ]);
});

it.each(['vite.config.ts', 'public/icon.svg', 'src/cli/entry.ts', 'src/course/unknown.json'])(
  'selects everything when it cannot tell what %s affects',
  (path) => expect(select(path)).toBeNull(),
);

it.each(['vite.config.ts', 'e2e/stage.spec.ts'])(
  'says that it leaves out browser tests when %s changes',
  (path) => expect(describeSelection(select(path))).toContain('Browser tests are left out'),
);
