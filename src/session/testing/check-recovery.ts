import { expect } from 'vitest';
import { compareReplicas } from '../../check/replicas/comparison.ts';
import type { CaptionClaim } from '../../narration/model/claim.ts';
import type { NarrationStop } from '../../narration/model/stop.ts';
import { isServerId } from '../../sim/data/identifiers.ts';
import type { Run } from '../../sim/run/run.ts';

/** Checks that the servers of a recovery stop are running, and have reached its epoch. */
export const checkRecoveryStop = ({ protocol, world }: Run, { recovery }: NarrationStop): void => {
  for (const id of recovery?.nodes ?? []) {
    const { state, status } = world.node(id);
    expect(status).toBe('up');
    if (recovery?.epoch)
      expect(protocol.describeNode(state).epoch).toBeGreaterThanOrEqual(recovery.epoch);
  }
};

/** Checks that a client has sent an earlier request again, to the server that its stop names. */
export const checkRetry = ({ operations, records }: Run, { event, retry }: NarrationStop): void => {
  if (retry === undefined) return;
  expect(operations.find(({ id }) => id === retry.request)?.invokedByEvent).toBeLessThan(event);
  expect(records.at(event)?.effects).toContainEqual(
    expect.objectContaining({ kind: 'send', to: retry.target }),
  );
};

/** Checks what an ending says about recovering servers against the replicas of the run itself. */
export const checkRecoveryClaims = (
  { protocol, world }: Run,
  { kind, nodes = [] }: CaptionClaim,
): void => {
  const servers = world.nodeIds.filter(isServerId).map((id) => world.node(id));
  const { statuses } = compareReplicas(protocol, servers) ?? {};
  const status =
    { 'still-behind': 'behind', uninformed: 'behind', 'in-conflict': 'conflict' }[kind] ??
    'current';
  for (const id of nodes) expect(statuses?.get(id), `${id} ${kind}`).toBe(status);
};
