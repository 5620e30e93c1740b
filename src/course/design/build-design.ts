import { currentLeader, nodeDescriptionOf } from '../../narration/cluster.ts';
import {
  freePlayStartMicrosOf,
  parametersChange,
  regionPlacementOf,
  scenarioForRegionPlacement,
} from '../../narration/setup.ts';
import { freePlayOf } from '../../protocols/free-play.ts';
import type { NodeId } from '../../sim/data/identifiers.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import { Run } from '../../sim/run/run.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { serverIds } from '../../sim/world/nodes.ts';
import { DESIGN_OPTIONS, modesOfDesign } from './design-options.ts';
import type { DesignProblem, LearnerDesign } from './problem.ts';

/** A design as it runs. */
export interface BuiltDesign {
  /** With every mode and the leader stated. Choosing a leader can rename the servers, so edits start from this. */
  readonly design: LearnerDesign;
  readonly scenario: Scenario;
  /** The roles that distinguish servers at the start, in the protocol's words: `Head`, `Master`. */
  readonly roles: Readonly<Record<NodeId, string>>;
  readonly leader: NodeId | null;
}

/** The mean of the usual disks. One that varies would let the seed and the servers' names decide a time that is close to its limit. */
const STEADY_DISK = { diskMicros: [600, 600] } as const;

const listRoles = (run: Run): BuiltDesign['roles'] => {
  const roles = serverIds(run.scenario).map(
    (id) => [id, nodeDescriptionOf(run.protocol, run.world.node(id).state).role] as const,
  );
  return new Set(roles.map(([, role]) => role)).size > 1 ? Object.fromEntries(roles) : {};
};

/** Builds a design's scenario, with a client for each region of users. A mode that is not offered is ignored. */
export const buildDesign = (
  protocol: Protocol,
  { users }: Pick<DesignProblem, 'users'>,
  design: LearnerDesign,
): BuiltDesign => {
  const modes = Object.fromEntries(modesOfDesign(design).map(({ name, value }) => [name, value]));
  const { scenario: usual } = freePlayOf(protocol);
  const placement = Object.fromEntries([
    ...design.servers.map((region, index) => [`n${index + 1}`, region] as const),
    ...users.map((region, index) => [`c${index + 1}`, region] as const),
  ]);
  const wanted =
    DESIGN_OPTIONS[design.protocol].roles === 'leader'
      ? (design.servers.find((region) => region === design.leader) ?? design.servers[0])
      : undefined;
  const base = { ...usual, ...parametersChange(protocol, usual, modes), ...STEADY_DISK };
  const scenario = scenarioForRegionPlacement(protocol, base, placement, wanted);
  const run = Run.start(protocol, scenario, { monitors: false });
  run.advanceTo(freePlayStartMicrosOf(protocol, scenario));
  const placed = regionPlacementOf(scenario);
  const servers = serverIds(scenario).flatMap((id) => placed[id] ?? []);
  return {
    design: { protocol: design.protocol, modes, servers, ...(wanted && { leader: wanted }) },
    scenario,
    roles: listRoles(run),
    leader: currentLeader(run)?.id ?? null,
  };
};
