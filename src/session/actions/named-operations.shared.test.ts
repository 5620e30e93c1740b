import { expect, it } from 'vitest';
import {
  namedOperationsOf,
  operationForButton,
  splitToolbarAndMenuOperations,
} from '../../narration/cluster/named-operations.ts';
import { PREFERRED_WRITE_KINDS } from '../../narration/cluster/next-operation.ts';
import { isRegistered } from '../../protocols/testing/every-folder/selected.ts';
import type { SharedTests } from '../../protocols/testing/every-folder/shared-runs.ts';
import { sidesWithRunningServer } from '../network/sides.ts';
import { openPlayground } from '../testing/open-playground.ts';
import { sendOperation } from './commands.ts';

export const appliesTo = isRegistered;

/** The protocols that offer fewer than two operations, with the reason. */
const WITHOUT_TWO_OPERATIONS: Readonly<Record<string, string>> = {
  messages: 'It has no clients: its processes only exchange messages to show their timestamps.',
};

/** The protocols that accept writes to keys but offer no Read, with the reason. */
const WITHOUT_READ: Readonly<Record<string, string>> = {
  calm: 'Its reads are the queries that it compares: checkout, deadlock detection and garbage collection.',
};

/** The kinds of operation that make a protocol a store. */
const KEY_WRITES: readonly string[] = PREFERRED_WRITE_KINDS.filter((kind) => kind !== 'propose');

export const tests: SharedTests = (protocol) => {
  const offered = namedOperationsOf(protocol);

  it('are at least two, with different names', () => {
    const labels = new Set(offered.map(({ label }) => label));
    expect(labels.size).toBe(offered.length);
    if (!(protocol.id in WITHOUT_TWO_OPERATIONS)) expect(labels.size).toBeGreaterThanOrEqual(2);
  });

  it('include Read if the protocol is a store', () => {
    const isStore = protocol.operations.some((kind) => KEY_WRITES.includes(kind));
    const hasRead = offered.some(({ kind, label }) => kind === 'get' && label.startsWith('Read'));
    expect(isStore && !hasRead).toBe(protocol.id in WITHOUT_READ);
  });

  it('have one to three buttons in every scenario, with a read if the protocol serves reads', () => {
    for (const { id, scenario } of protocol.scenarios) {
      const kinds = splitToolbarAndMenuOperations({ protocol, scenario }).buttons.map(
        ({ kind }) => kind,
      );
      expect(protocol.operations.length === 0 ? [0] : [1, 2, 3], id).toContain(kinds.length);
      expect(kinds.includes('get'), id).toBe(protocol.operations.includes('get'));
    }
  });

  it('can all be sent in the playground', async () => {
    const { session, run } = await openPlayground(protocol.id);
    for (const named of namedOperationsOf(protocol)) {
      const server = sidesWithRunningServer(run())[0]?.target ?? null;
      const operation = operationForButton(run(), named, server);
      const isSent = sendOperation(run(), operation, { client: 'c1', server }, 'stage', session);
      expect(isSent, `${named.label}: ${session.store.getState().actionError?.text}`).toBe(true);
      // A range such as x..z is no key for the next request.
      const next = operationForButton(run(), offered[0], server);
      expect(next.key ?? '', `after ${named.label}`).not.toContain('..');
    }
  });
};
