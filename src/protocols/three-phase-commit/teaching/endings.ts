import {
  type ClusterView,
  type Condition,
  type Fate,
  type NoteReader,
  type OperationRecord,
  readNotes,
  say,
  withVerb,
} from '../../../kit/internal.ts';
import { describeIdle, describeTransaction, nameIfEarlier } from '../../families/commit/endings.ts';
import { findDecision } from '../algorithm/log.ts';
import type { Site } from '../algorithm/state.ts';
import type { note } from './notes.ts';

/** Returns the recent notes with these IDs. */
export const notesIn: NoteReader<Site, typeof note> = readNotes;

/** Says where a transaction has committed or aborted. */
export const fate = (request: OperationRecord, cluster: ClusterView<Site>): Fate | null => {
  const claim = describeTransaction(request, cluster, {
    notes: ['request-votes', 'commit-locally', 'abort-without-vote'],
    decisionAt: findDecision,
    isOpenAt: ({ open }, transaction) => open.has(transaction),
  });
  return claim?.kind === 'committed' &&
    notesIn(cluster, 'taken-over').some(({ data }) => data.transaction === claim.value)
    ? {
        ...claim,
        text: `${claim.text} A site that had heard no decision ran the termination protocol.`,
      }
    : claim;
};

/** Names the blocked sites, or a transaction whose sites have decided differently. */
export const condition = (cluster: ClusterView<Site>): Condition => {
  const site = cluster.running.find(({ state }) => state.open.size > 0)?.state;
  const [value] = site?.open.keys() ?? [];
  if (site !== undefined && value !== undefined) {
    const nodes = cluster.where(({ open }) => open.has(value));
    const reason =
      site.self.parameters.termination === 'sites'
        ? 'a site that restarts undecided must hear the decision, or hear from every other site'
        : 'the termination protocol keeps failing to find a quorum for either decision';
    return {
      kind: 'blocked',
      overridesFate: true,
      label: 'Blocked',
      harm: 'blocked',
      nodes,
      value,
      ...say`${withVerb({ nodes }, 'is', 'are')} blocked${nameIfEarlier(cluster, 'on', value)}: ${reason}.`,
    };
  }
  const split = cluster.requests
    .map((each) => fate(each, cluster))
    .find((each) => each?.effect === 'inconsistent');
  return (
    (split && { ...split, harm: 'damage' }) ??
    describeIdle(
      cluster,
      cluster.servers.map(({ id }) => id),
    )
  );
};
