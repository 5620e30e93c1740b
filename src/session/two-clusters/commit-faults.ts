import {
  clusterMembersOf,
  namedOperationsOf,
  operationForButton,
  usualMessageDelayOf,
} from '../../narration/cluster.ts';
import type { Micros } from '../../sim/data/time.ts';
import type { EventRecord } from '../../sim/run/record.ts';
import { Run } from '../../sim/run/run.ts';
import type { Intervention, ScriptEntry } from '../../sim/scenario/intervention.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { withCurrentBranchRestarted } from '../actions/scenario-edits.ts';
import { currentBranch, secondClusterOf } from '../branches/branches.ts';
import { withSecondClusterIn } from '../branches/rebuild-tree.ts';
import type { Session } from '../store.ts';

const COORDINATOR = 'n1';
/** The number of message delays within which a restarted coordinator resolves its earlier transactions. */
const RECOVERY_DELAYS = 70;
/** A healthy transaction takes fewer message delays than this. */
const COMMIT_DELAYS = 12;

/** Returns the entries that restart any crashed server, and then begin a transaction. */
const planTransaction = (run: Run): readonly ScriptEntry[] => {
  const { nowMicros, protocol, scenario, world } = run;
  const { clients, servers } = clusterMembersOf(world);
  const named = namedOperationsOf(protocol).find(({ kind }) => kind === 'transaction');
  const isIdle = (id: string): boolean =>
    !run.operations.some(({ client, outcome }) => client === id && outcome === 'open');
  const client = clients.find(isIdle) ?? clients[0];
  if (named === undefined || client === undefined) return [];
  const crashed = servers.filter((id) => world.node(id).status === 'down');
  return [
    ...crashed.map(
      (node): ScriptEntry => ({ atMicros: nowMicros + 1, intervention: { kind: 'restart', node } }),
    ),
    {
      atMicros:
        nowMicros + (crashed.length > 0 ? RECOVERY_DELAYS * usualMessageDelayOf(scenario) : 1),
      intervention: {
        kind: 'operation',
        client,
        operation: operationForButton(run, named, COORDINATOR),
        to: COORDINATOR,
      },
    },
  ];
};

/**
 * Plays a transaction in both clusters, with a fault just after the last event in either cluster for which `isTrigger`
 * returns true.
 */
const interruptTransaction = (
  session: Session,
  fault: Intervention,
  isTrigger: (record: EventRecord) => boolean,
): void => {
  const run = session.playback.theRun();
  const tree = session.treeNow();
  const secondCluster = secondClusterOf(tree);
  if (secondCluster === undefined) return;
  const planned = planTransaction(run);
  const startMicros = planned.at(-1)?.atMicros ?? run.nowMicros;
  const endMicros = startMicros + COMMIT_DELAYS * usualMessageDelayOf(run.scenario);
  const extend = (scenario: Scenario, ...later: readonly ScriptEntry[]): Scenario => ({
    ...scenario,
    script: [
      ...scenario.script.filter(({ atMicros }) => atMicros <= run.nowMicros),
      ...planned,
      ...later,
    ],
    untilMicros: Math.max(scenario.untilMicros, endMicros),
  });
  const triggers = [run, secondCluster].flatMap(({ protocol, scenario }): readonly Micros[] => {
    const trial = Run.start(protocol, extend(scenario), { monitors: false });
    trial.advanceTo(endMicros);
    return [...trial.records.between(trial.events.countUntil(startMicros), trial.eventCount)]
      .filter(isTrigger)
      .map(({ atMicros }) => atMicros);
  });
  // A transaction that never gets that far, as after a No vote, is interrupted at its end.
  const entry = {
    atMicros: triggers.length > 0 ? Math.max(...triggers) + 1 : endMicros,
    intervention: fault,
  };
  const basis = extend(run.scenario, entry);
  const { authored, off } = currentBranch(tree);
  session.replaceTree(
    run.protocol,
    withSecondClusterIn(withCurrentBranchRestarted(tree, basis, off, authored), {
      ...secondCluster,
      basis,
      scenario: extend(secondCluster.scenario, entry),
    }),
  );
  if (!session.playback.isPlaying()) session.playTo(entry.atMicros);
};

/** Crashes the coordinator of a new transaction once all participants have voted Yes. */
export const crashAfterVotes = (session: Session): void =>
  interruptTransaction(session, { kind: 'kill', node: COORDINATOR }, ({ effects }) =>
    effects.some((effect) => effect.kind === 'note' && effect.id === 'vote-yes'),
  );

/** Partitions the network so that a new transaction's PRE-COMMIT reaches only some participants. */
export const partitionDuringPreCommit = (session: Session): void => {
  const { clients, servers } = clusterMembersOf(session.playback.theRun().world);
  const size = Math.ceil(servers.length / 2);
  interruptTransaction(
    session,
    { kind: 'partition', groups: [[...servers.slice(0, size), ...clients], servers.slice(size)] },
    ({ sent }) => sent.some(({ message }) => message.type === 'preCommit'),
  );
};
