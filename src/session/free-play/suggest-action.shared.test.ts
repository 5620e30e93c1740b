import { expect, it } from 'vitest';
import { namedOperationsOf, operationForButton } from '../../narration/cluster/named-operations.ts';
import { clusterMembersOf } from '../../narration/cluster.ts';
import { episodeOfLastActionAt } from '../../narration/index.ts';
import { describeWhatClusterCannotDo } from '../../narration/news/play-captions.ts';
import { isRegistered } from '../../protocols/testing/every-folder/selected.ts';
import type { SharedTests } from '../../protocols/testing/every-folder/shared-runs.ts';
import { sendOperation } from '../actions/commands.ts';
import { killTarget } from '../actions/kill-target.ts';
import { serverMenuActions } from '../actions/stage-menus.ts';
import { partitionNodes, withAdjacentClients } from '../network/create-partition.ts';
import { openFreePlay } from '../testing/open-free-play.ts';
import { suggestAction } from './suggest-action.ts';
import { performFreePlayStep } from './take-step.ts';

export const appliesTo = (protocol) => isRegistered(protocol) && protocol.operations.length > 0;

/** These need an earlier request, whichever server gets them: a transaction, a deposit or a proposal. */
const FOLLOW_UPS = ['commit()', 'abort()', 'withdraw(value)', 'decision()'];

const awaitReply = (run) => {
  for (let step = 0; step < 200 && run.operations[0]?.completedAtMicros == null; step++)
    run.advanceTo(run.nowMicros + 50_000);
  return run.operations[0].outcome;
};

export const tests: SharedTests = (protocol) => {
  it.each(namedOperationsOf(protocol))(
    'sends $label from the first screen to a server that serves it',
    async (named) => {
      const { run, session } = await openFreePlay(protocol);
      const operation = operationForButton(run(), named, null);
      const isSent = sendOperation(
        run(),
        operation,
        { client: null, server: null },
        'stage',
        session,
      );
      expect(session.store.getState().actionError?.text).toBe(isSent ? undefined : named.unserved);
      if (!isSent || FOLLOW_UPS.includes(named.kind)) return;
      const { eventCount, records, scenario, world } = run();
      expect(named.canServe?.(world.node(scenario.script.at(-1).intervention.to).state)).not.toBe(
        false,
      );
      expect(awaitReply(run())).toBe('ok');
      const effects = [...records.between(eventCount, run().eventCount)].flatMap(
        (each) => each.effects,
      );
      expect(effects.filter(({ outcome }) => outcome?.kind === 'redirect')).toEqual([]);
    },
  );

  it.each([
    ['a crash', /^request repair( request){0,2}$/],
    ['a partition', /^request request (request )?repair( request){0,2}$/],
  ])('lets a request meet %s before it offers the repair', async (fault, order) => {
    const { run, session, settle } = await openFreePlay(protocol);
    const { node } = killTarget(run(), null);
    if (fault === 'a crash') session.intervene({ kind: 'kill', node });
    else partitionNodes(withAdjacentClients(new Set([node]), session), session);
    const kinds = [];
    while (kinds.length < 10) {
      session.skipToEnding();
      settle();
      const step = suggestAction(run());
      if (step === null) break;
      kinds.push(step.kind);
      performFreePlayStep(session, step);
      settle();
      expect(session.store.getState().actionError).toBeNull();
    }
    expect(kinds.join(' ')).toMatch(order);
  });

  it('offers a restart where the last crash says that too few servers are left', async () => {
    const { run, session, settle } = await openFreePlay(protocol);
    const { servers } = clusterMembersOf(run().world);
    session.interveneAll(servers.slice(0, -1).map((node) => ({ kind: 'kill', node })));
    const isUnable = describeWhatClusterCannotDo(episodeOfLastActionAt(run()).stops[0]) !== null;
    session.skipToEnding();
    settle();
    const step = suggestAction(run());
    // The two generals have no quorum, and a request meets their single crash, as in the test above.
    const isUrgent = isUnable && (servers.length > 2 || protocol.needsLeader === true);
    if (step.kind !== 'reset') expect(step.isUrgent === true, step.name).toBe(isUrgent);
    if (step.isUrgent) expect(step.name).toMatch(/^Restart/);
  });

  if (!protocol.adminActions?.includes('changeMembers')) return;

  it('adds a server to the default cluster, as one undo step', async () => {
    const { run, session } = await openFreePlay(protocol);
    const { nodes } = run().scenario;
    serverMenuActions(run(), 'n2')
      .find(({ label }) => label === 'Add a server')
      .perform(session);
    expect(awaitReply(run())).toBe('ok');
    run().advanceTo(run().nowMicros + 1_000_000);
    expect(protocol.describeNode(run().world.node('n2').state).members).toHaveLength(nodes + 1);
    session.undo();
    expect(run().scenario).toMatchObject({ nodes, script: [] });
  });
};
