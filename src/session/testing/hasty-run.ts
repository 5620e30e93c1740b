import { nextDefaultRead, nextDefaultWrite } from '../../narration/cluster/next-operation.ts';
import { MAX_TRACKED_REQUESTS } from '../../narration/endings/fates.ts';
import {
  applicableRulesOf,
  mainModeParametersOf,
  setupVariantsOf,
} from '../../narration/setup/modes.ts';
import { changeSetup } from '../../narration/setup/setup.ts';
import { freePlayOf } from '../../protocols/free-play.ts';
import { isServerId, type NodeId } from '../../sim/data/identifiers.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import type { NodeView } from '../../sim/protocol/world-view.ts';
import { Run } from '../../sim/run/run.ts';
import type { Intervention } from '../../sim/scenario/intervention.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';

type Pick = <Item>(items: readonly Item[]) => Item;

const SETUPS = ['rule off', 'default', 'mode', 'default', 'mode'] as const;
const GAPS_MICROS = [8_000, 30_000, 100_000, 300_000, 1_000_000];

/** The regression seeds depend on this generator, and on the order of its draws. */
export const createRegressionRandomPicker = (text: string): Pick => {
  let state = [...text].reduce((hash, each) => Math.imul(hash ^ each.charCodeAt(0), 16777619), 1);
  return <Item>(items: readonly Item[]): Item => {
    state = (Math.imul(state ^ (state >>> 15), 1_664_525) + 1_013_904_223) >>> 0;
    return items[Math.floor((state / 2 ** 32) * items.length)] as Item;
  };
};

/** Lists the servers that have a status. */
export const serversWithStatus = ({ world }: Run, status: NodeView['status']): readonly NodeId[] =>
  world.nodeIds.filter((id) => isServerId(id) && world.node(id).status === status);

const drawScenario = (protocol: Protocol, seed: number, pick: Pick): Scenario => {
  const setup = SETUPS[seed % SETUPS.length];
  const { scenario } = freePlayOf(protocol);
  const variants = setupVariantsOf(protocol, scenario);
  const main = variants.filter(({ id }) =>
    mainModeParametersOf(protocol).some(({ name }) => name === id),
  );
  const variant = setup === 'mode' && pick(pick([main, variants]));
  if (variant) return changeSetup(protocol, scenario, variant.changes);
  const rule = setup === 'rule off' && pick(applicableRulesOf(protocol, scenario));
  return rule ? { ...scenario, rulesOff: [rule.id] } : scenario;
};

const drawAction = (run: Run, pick: Pick): Intervention => {
  const { protocol, scenario, world } = run;
  const [up, down] = [serversWithStatus(run, 'up'), serversWithStatus(run, 'down')];
  const leader = up.find((id) => protocol.describeNode(world.node(id).state).leads);
  const node = pick([leader ?? up[0] ?? 'n1', pick(up)]);
  const requests = scenario.script.filter(({ intervention }) => intervention.kind === 'operation');
  const kind = pick([
    ...(requests.length < MAX_TRACKED_REQUESTS ? ['write', 'write', 'write', 'write', 'read'] : []),
    ...(world.cutLinks().length > 0 ? ['heal'] : ['partition', 'partition', 'partition']),
    ...(up.length > 1 ? ['kill'] : []),
    ...(down.length > 0 ? ['restart'] : []),
  ]);
  if (kind === 'heal') return { kind };
  if (kind === 'kill') return { kind, node };
  if (kind === 'restart') return { kind, node: pick(down) };
  if (kind === 'partition') {
    const side = [...new Set([node, up.length > 3 ? pick([node, pick(up)]) : node, 'c1'])];
    return { kind, groups: [side, world.nodeIds.filter((id) => !side.includes(id))] };
  }
  const client = pick(world.nodeIds.filter((id) => !isServerId(id)));
  const near = up.filter((id) => !world.isCut(client, id));
  const to = leader && near.includes(leader) ? leader : pick(near);
  const operation = (kind === 'read' && nextDefaultRead(run)) || nextDefaultWrite(run);
  if (!operation) throw new Error(`${protocol.id} has no write.`);
  return { kind: 'operation', client, operation, ...(to && { to }) };
};

/** Takes five to seven toolbar actions without waiting for their results. Of five seeds, two change a mode and one a rule. */
export const actWithoutWaiting = (protocol: Protocol, seed: number): Run => {
  const pick = createRegressionRandomPicker(`${seed} ${protocol.id}`);
  const run = Run.start(protocol, drawScenario(protocol, seed, pick));
  run.advanceTo(freePlayOf(protocol).opensAtMicros ?? 0);
  for (let left = pick([5, 6, 7]); left > 0; left--) {
    run.advanceTo(run.nowMicros + pick(GAPS_MICROS));
    run.intervene(drawAction(run, pick));
  }
  return run;
};
