import { changeSetup, parametersChange } from '../../narration/setup.ts';
import { runOptions } from '../../scenario/run-options.ts';
import type { NodeId } from '../../sim/data/identifiers.ts';
import { Run } from '../../sim/run/run.ts';
import { ScenarioError } from '../../sim/scenario/errors.ts';
import { parametersOf } from '../../sim/world/nodes.ts';
import { currentBranch } from '../branches/branches.ts';
import { interventionsToJoinSide } from '../network/change-side.ts';
import type { Session } from '../store.ts';
import { MAX_REPLAYED_EVENTS } from './add-client.ts';
import { sendOperation } from './commands.ts';

/** Returns true if a protocol with reconfiguration can get another server, in addition to its initial members. */
export const canAddServer = ({ protocol, scenario }: Run): boolean => {
  const first = protocol.freePlay?.firstMembers;
  return (
    first !== undefined &&
    !parametersOf(protocol, scenario)[first.unless ?? ''] &&
    scenario.nodes < protocol.nodeCounts.maximum
  );
};

/**
 * Replays a run with one more server, which is idle and not a member. Returns null if the run is too long to replay, or
 * if its script no longer applies.
 */
const withSpareServer = (
  { eventCount, nowMicros, protocol, scenario }: Run,
  session: Session,
): Run | null => {
  if (eventCount > MAX_REPLAYED_EVENTS) return null;
  const { nodes } = scenario;
  const name = protocol.freePlay?.firstMembers?.parameter ?? '';
  const founders = Math.min(nodes, Number(parametersOf(protocol, scenario)[name]) || nodes);
  const changes = {
    ...parametersChange(protocol, scenario, { [name]: founders }),
    nodes: nodes + 1,
  };
  try {
    const grown = Run.start(protocol, changeSetup(protocol, scenario, changes), {
      ...runOptions,
      authored: currentBranch(session.treeNow()).authored,
    });
    grown.advanceTo(nowMicros);
    return grown;
  } catch (error) {
    if (error instanceof ScenarioError) return null;
    throw error;
  }
};

/** Starts a new server on its neighbour's side of any partition, and asks the cluster to make it a member, as one undo step. */
export const addServer = (
  run: Run,
  voters: readonly NodeId[],
  neighbour: NodeId,
  session: Session,
): void => {
  const grown = withSpareServer(run, session);
  if (grown === null) {
    session.showError(
      'This run cannot be replayed with another server. Start again, and add it first.',
    );
    return;
  }
  const added = `n${grown.scenario.nodes}`;
  for (const change of interventionsToJoinSide(grown, added, neighbour)) grown.intervene(change);
  const members = [...voters, added];
  sendOperation(
    grown,
    { kind: 'administer', action: { kind: 'changeMembers', members } },
    { client: null, server: null },
    'stage',
    session,
  );
};
