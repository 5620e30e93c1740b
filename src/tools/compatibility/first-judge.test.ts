import { expect, it } from 'vitest';
import { runFailures, summariseRows } from '../../course/design/testing/run-failures.ts';
import { loadProtocol } from '../../protocols/index.ts';
import pins from './released/judge-1.3.0.json';

it.each(pins)(
  'gives random design %# the times and harms that 1.3.0 gave it',
  async ({ design, rows, users }) => {
    const found = await runFailures(
      await loadProtocol(design.protocol),
      { judge: 1, users },
      design,
      'region',
    );
    expect(found.map((row) => summariseRows([row]).join(', '))).toEqual(rows);
  },
);
