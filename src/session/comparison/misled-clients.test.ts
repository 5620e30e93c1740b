import { expect, it } from 'vitest';
import { loadNarrator } from '../../narration/index.ts';
import { primaryBackup } from '../../protocols/primary-backup/index.ts';
import { storyRun } from '../../protocols/testing/scenario-runs.ts';
import { findMisledClient } from './misled-clients.ts';

await loadNarrator(primaryBackup);

const runWith = (actions: string) =>
  storyRun(
    primaryBackup,
    `# (ends 3 s)
with nodes 3, clients 2, acknowledge none, failover order, backupReads on
100 ms isolate n1
101 ms c1 put x=1 to n1
${actions}`,
  );

const losing = runWith('140 ms crash n1\n2 s c2 get x to n2\n2500 ms heal, restart n1');

it('names the client whose write only the altered run loses', () => {
  expect(findMisledClient([runWith('140 ms heal'), losing])).toMatchObject({
    property: 'no-lost-writes',
    request: { client: 'c1' },
  });
});

it('names nobody if the original run misleads a client too, even in a way that it allows', () => {
  const stale = runWith('130 ms c2 get x to n2\n160 ms heal');
  expect(stale.operations[1].result).toEqual({ kind: 'value', value: null });
  expect(findMisledClient([stale, losing])).toBeUndefined();
});
