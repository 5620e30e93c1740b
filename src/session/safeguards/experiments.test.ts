import { expect, it } from 'vitest';
import { listSafeguards } from '../../hunt/safeguards/search.ts';
import { loadNarrator } from '../../narration/index.ts';
import { loadProtocol } from '../../protocols/index.ts';
import { walkExperiment } from '../testing/walks.ts';

it.each([
  ['raft', 'nominate-a-server-with-an-old-log', ['up-to-date-check']],
  ['paxos', 'propose-two-values-at-once', ['keep-promise']],
  ['two-phase-commit', 'crash-a-participant-after-it-votes', ['force-vote']],
  ['leases', 'pause-the-holder-until-its-lease-expires', ['fencing']],
  ['crdt', 'count-on-both-sides-of-a-partition', ['entry-per-replica']],
  ['pbft', 'make-the-primary-equivocate', ['prepare-quorum']],
  ['swim', 'cut-one-link', ['indirect-probe']],
  ['clock-sync', 'cut-a-clock-off-from-the-time-server', []],
  ['multi-paxos', 'write-on-both-sides-of-a-partition', ['majority']],
  ['spanner', 'read-through-a-slower-clock', ['commit-wait']],
  ['mixed-consistency', 'cut-off-a-data-centre-as-it-pays', ['adopt']],
])('finds that the experiment %s/%s needs %j', async (id, experimentId, rules) => {
  const protocol = await loadProtocol(id);
  const experiment = (await loadNarrator(protocol)).experiments.find(
    (each) => each.id === experimentId,
  );
  const { run } = await walkExperiment(protocol, experiment, () => {});
  const found = await listSafeguards(protocol, run().scenario, run().nowMicros);
  expect(found.map(({ rule }) => rule)).toEqual(rules.map((rule) => `${id}/${rule}`));
});
