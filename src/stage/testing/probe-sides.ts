import {
  clusterMembersOf,
  currentLeader,
  nextDefaultOperation,
  nextDefaultWrite,
  storedCopiesAt,
} from '../../narration/cluster.ts';
import { freePlayOf } from '../../protocols/free-play.ts';
import { conformanceOf } from '../../protocols/testing/every-folder/conformance-of.ts';
import { presetPartitions } from '../../session/network/sides.ts';
import { keysOf, type Operation } from '../../sim/clients/operation.ts';
import type { NodeId } from '../../sim/data/identifiers.ts';
import { draw, shuffled } from '../../sim/data/random.ts';
import { milliseconds, seconds } from '../../sim/data/time.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import { underRules } from '../../sim/protocol/under-rules.ts';
import { Run } from '../../sim/run/run.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';

const KEYS = ['a', 'b', 'c', 'x'];
const STEP_MICROS = milliseconds(100);

/** Whether the protocol's usual request succeeds, by the `brief` of a partly available side that names no keys. */
const PARTLY: Readonly<Record<string, boolean>> = {
  'can read': false,
  'can write': true,
  drifting: false,
  'may lock': true,
  'one clock': false,
  'no data': false,
  'own sessions': true,
  'partial view': true,
  'read-only': false,
  'some keys': true,
  'gap in ring': true,
};

/** Opens a setup with a client at each server. */
const open = (protocol: Protocol, scenario: Scenario): Run => {
  const clients = Array.from({ length: Math.max(2, scenario.nodes) }, (_, index) => ({
    prefers: `n${index + 1}`,
  }));
  const run = Run.start(protocol, { ...scenario, clients }, { monitors: false });
  run.advanceTo(Math.max(STEP_MICROS, freePlayOf(protocol).opensAtMicros ?? 0));
  return run;
};

const clientOf = (server: NodeId): NodeId => server.replace('n', 'c');

/** Sends a request to each server of a side in turn, the leader and the key's owners first. Returns whether one succeeds. */
const isServed = (run: Run, side: readonly NodeId[], operation: Operation): boolean => {
  const { operationMicros = seconds(2), sideProbe } = conformanceOf(run.protocol);
  const [firstEvent, firstOperation] = [run.eventCount, run.operations.length];
  const hasSucceeded = (): boolean =>
    sideProbe?.notes
      ? [...run.records.between(firstEvent, run.eventCount)].some(
          ({ effects, node }) =>
            side.includes(node ?? '') &&
            effects.some(
              (effect) => effect.kind === 'note' && sideProbe.notes?.some((id) => id === effect.id),
            ),
        )
      : run.operations
          .slice(firstOperation)
          .some(({ client, outcome }) => outcome === 'ok' && side.map(clientOf).includes(client));
  const owners = side.filter((id) =>
    keysOf(operation).some((key) => storedCopiesAt(run, id).ownsKey?.(key)),
  );
  return [...new Set([currentLeader(run, side)?.id ?? [], owners, side].flat())].some((to) => {
    run.intervene({ kind: 'operation', client: clientOf(to), operation, to });
    const endMicros = run.nowMicros + operationMicros;
    while (run.nowMicros < endMicros && !hasSucceeded()) run.advanceTo(run.nowMicros + STEP_MICROS);
    return hasSucceeded() && !(sideProbe?.needsLeader && currentLeader(run, side) === null);
  });
};

const statesOf = ({ world }: Run, side: readonly NodeId[]) =>
  side.map((id) => world.node(id).state);

const requestOf = (run: Run, side: readonly NodeId[]): Operation => {
  const { keyOn, kind } = conformanceOf(run.protocol).sideProbe ?? {};
  return (
    (kind ? null : nextDefaultWrite(run)) ??
    nextDefaultOperation(run, kind ?? 'put', keyOn?.(statesOf(run, side)))
  );
};

const refuteSide = (
  protocol: Protocol,
  scenario: Scenario,
  side: readonly NodeId[],
  hasEarlierRequest: boolean,
): readonly string[] => {
  const split = (): Run => {
    const run = open(protocol, scenario);
    const { servers } = clusterMembersOf(run.world);
    if (hasEarlierRequest) {
      isServed(run, servers, requestOf(run, servers));
      run.advanceTo(run.nowMicros + 3 * STEP_MICROS);
    }
    const groups = [side, servers.filter((id) => !side.includes(id))].map((ids) => [
      ...ids,
      ...ids.map(clientOf),
    ]);
    run.intervene({ kind: 'partition', groups });
    run.advanceTo(run.nowMicros + seconds(1));
    return run;
  };
  const run = split();
  const headingIn = (on: Run) =>
    underRules(protocol, scenario, KEYS).describePart(
      side.length,
      scenario.nodes,
      statesOf(on, side),
    );
  const { able, brief, servedKeys, text } = headingIn(run);
  const check = (
    on: Run,
    operation: Operation,
    expected: boolean | undefined,
  ): readonly string[] => {
    const actual = isServed(on, side, operation);
    // This heading announces its own end, and must have changed by the time of a success.
    const hasEnded = brief === 'stake leaks' && headingIn(on).able === true;
    return actual === expected || (actual && hasEnded)
      ? []
      : [
          `${side}${hasEarlierRequest ? ', after a request' : ''}: “${text}”, but ${JSON.stringify(operation)} ${actual ? 'succeeds' : 'fails'}`,
        ];
  };
  if (servedKeys === undefined)
    return check(run, requestOf(run, side), able === 'partly' ? PARTLY[brief] : able);
  const kind = protocol.operations.includes('put') ? 'put' : 'write(key+value)';
  return KEYS.flatMap((key) =>
    check(split(), nextDefaultOperation(run, kind, key), servedKeys.includes(key)),
  );
};

/** Tries a request on each side of the toolbar's partitions and of a random one. Returns the headings that this refutes. */
export const findFalseSideStatuses = (
  protocol: Protocol,
  scenario: Scenario,
  seed: number,
): readonly string[] => {
  const run = open(protocol, scenario);
  const { servers } = clusterMembersOf(run.world);
  const sides = [
    ...presetPartitions(run, null).map((ready) => ready.servers),
    shuffled(draw(seed, 1), servers).slice(0, servers.length / 2),
  ].flatMap((side) =>
    [true, false].map((isIn) => servers.filter((id) => side.includes(id) === isIn)),
  );
  // A second request to a cluster that decides once only learns the first one's result.
  const histories = protocol.freePlay?.decidesOnce ? [false, true] : [seed % 2 === 1];
  return [...new Map(sides.map((side) => [`${side}`, side])).values()].flatMap((side) =>
    histories.flatMap((hasEarlierRequest) =>
      refuteSide(protocol, scenario, side, hasEarlierRequest),
    ),
  );
};
