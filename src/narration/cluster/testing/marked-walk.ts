import { freePlayOf } from '../../../protocols/free-play.ts';
import type { Operation } from '../../../sim/clients/operation.ts';
import { isServerId } from '../../../sim/data/identifiers.ts';
import { draw, randomBelow, streamKey } from '../../../sim/data/random.ts';
import { milliseconds } from '../../../sim/data/time.ts';
import type { Protocol } from '../../../sim/protocol/protocol.ts';
import { Run } from '../../../sim/run/run.ts';
import type { Intervention } from '../../../sim/scenario/intervention.ts';
import { setupVariantsOf, validClusterSizesOf } from '../../setup/modes.ts';
import { changeSetup, isSetupChangeValid } from '../../setup/setup.ts';
import { namedOperationsOf, operationForButton } from '../named-operations.ts';

const ACTIONS = 14;
const PAUSES_MILLIS = [3, 12, 25, 60, 200, 500];
const MAX_SERVERS = 9;

/** These protocols refuse any value but a number, so only their raw variables can check them. */
const NUMERIC = ['aggregation', 'chord', 'mixed-consistency', 'randomised-consensus', 'snapshot'];

const found = new WeakMap<object, readonly string[]>();

/** Returns the unique values of a walk that occur anywhere in some data. It knows no protocol. */
export const uniqueValuesIn = (data: unknown): readonly string[] => {
  if (typeof data === 'string') return data.match(/Qz\d+q/g) ?? [];
  if (typeof data !== 'object' || data === null) return [];
  const known = found.get(data);
  if (known) return known;
  const parts = Symbol.iterator in data ? [...(data as Iterable<unknown>)] : Object.values(data);
  const marks = [...new Set(parts.flatMap(uniqueValuesIn))];
  found.set(data, marks);
  return marks;
};

/** Plays freely in a random mode and size, with faults and with a unique value in each write. Yields after each action. */
export function* randomWalkWithUniqueValues(protocol: Protocol, seed: number): Generator<Run> {
  let draws = 0;
  const pick = <Item>(items: readonly Item[]): Item =>
    items[randomBelow(draw(streamKey(seed, protocol.id), draws++), items.length)] as Item;
  const { scenario: usual } = freePlayOf(protocol);
  const variant = pick([undefined, ...setupVariantsOf(protocol, usual)]);
  const mode = changeSetup(protocol, usual, variant?.changes ?? {});
  const sizes = validClusterSizesOf(protocol, mode).filter(
    (nodes) => nodes > 1 && nodes <= MAX_SERVERS && isSetupChangeValid(protocol, mode, { nodes }),
  );
  const scenario = sizes.length > 0 ? changeSetup(protocol, mode, { nodes: pick(sizes) }) : mode;
  const run = Run.start(protocol, { ...scenario, seed }, { monitors: false });
  const named = namedOperationsOf(protocol);
  const mark = (operation: Operation): Operation =>
    NUMERIC.includes(protocol.id)
      ? operation
      : JSON.parse(JSON.stringify(operation), (key, each) =>
          key === 'value' ? `Qz${draws++}q` : each,
        );

  const drawAction = (): Intervention => {
    const { world } = run;
    const servers = world.nodeIds.filter(isServerId);
    const clients = world.nodeIds.filter((id) => !isServerId(id));
    const node = pick(servers);
    if (named.length > 0 && clients.length > 0 && pick([true, true, false])) {
      const operation = mark(operationForButton(run, pick([...named.slice(0, 1), ...named]), node));
      return { kind: 'operation', client: pick(clients), operation, to: node };
    }
    const down = servers.find((id) => world.node(id).status === 'down');
    if (pick([true, false])) return down ? { kind: 'restart', node: down } : { kind: 'kill', node };
    if (world.cutLinks().length > 0) return { kind: 'heal' };
    return { kind: 'partition', groups: [[...new Set([node, pick(world.nodeIds)])]] };
  };

  run.advanceTo(milliseconds(600));
  for (let count = 0; count < ACTIONS; count++) {
    run.intervene(drawAction());
    run.advanceTo(run.nowMicros + milliseconds(pick(PAUSES_MILLIS)));
    yield run;
  }
}
