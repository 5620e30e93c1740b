import { expect, it } from 'vitest';
import { selectAffected, toInvocation } from './affected.mjs';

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

it('selects everything when the configuration changes', () => {
  expect(select('vite.config.ts')).toBeNull();
});
