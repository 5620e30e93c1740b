import { expect, it } from 'vitest';
import { withDirectImports } from './direct-imports.ts';

const read = () =>
  "export { ab, type T } from './x/one.ts';\nexport {\n  a,\n  b,\n} from './y/two.ts';\n";

it('imports each value from its own module, and leaves an unknown one for the bundler to report', () => {
  const code = "import {\n  a as mine,\n  ab,\n  type T,\n  c,\n} from '../narration/text.ts';";
  expect(withDirectImports(code, read).split('\n')).toEqual([
    "import { a as mine } from '../narration/y/two.ts';",
    "import { ab } from '../narration/x/one.ts';",
    "import { c } from '../narration/text.ts';",
  ]);
});
