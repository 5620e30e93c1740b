import { expect, it } from 'vitest';
import { runFailures, summariseRows } from '../../course/design/testing/run-failures.ts';
import { loadProtocol } from '../../protocols/index.ts';
import pins from './released/judge-1.4.0.json';

it.each(pins)(
  'gives random design %# the times and harms that 1.4.0 gave it',
  async ({ design, rows, users }) => {
    const found = await runFailures(
      await loadProtocol(design.protocol),
      { users },
      design,
      'region',
    );
    expect(found.map((row) => summariseRows([row]).join(', '))).toEqual(rows);
  },
);
