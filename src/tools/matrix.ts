import { execFileSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { fileURLToPath } from 'node:url';
import { parseProtocolIds } from '../cli/script-arguments.ts';
import { measureMatrixEntry } from '../compare/matrix.ts';
import { setUpColumn } from '../compare/setup.ts';
import { storyList } from '../compare/story.ts';
import { defaultWorkload } from '../compare/workload.ts';
import { loadProtocol, protocols } from '../protocols/index.ts';
import type { MatrixEntry } from '../sim/evaluation.ts';

const RUNS = 20;

const ids = parseProtocolIds(
  'matrix',
  'Runs protocols through every comparison story and writes their matrix.json.',
);

const fileOf = (protocol: string): string =>
  fileURLToPath(new URL(`../protocols/${protocol}/matrix.json`, import.meta.url));

// Naming a protocol creates its row; a run over all of them only refreshes the existing rows.
const isAll = ids.length === protocols.length;

for (const protocol of ids.filter((id) => !isAll || existsSync(fileOf(id)))) {
  const stories: Record<string, MatrixEntry> = {};
  for (const { id: story } of storyList()) {
    const setup = await setUpColumn(
      { story, servers: 5, workload: defaultWorkload },
      { protocol },
      loadProtocol,
    );
    stories[story] = measureMatrixEntry(setup, RUNS);
  }
  const file = fileOf(protocol);
  await writeFile(file, `${JSON.stringify({ runs: RUNS, stories }, null, 2)}\n`);
  execFileSync('npx', ['biome', 'format', '--write', file]);
  process.stderr.write(`${protocol}\n`);
}
