/** Draws short free plays that put acknowledged writes in danger. */
import { freePlayOf } from '../../../protocols/free-play.ts';
import type { NodeId } from '../../../sim/data/identifiers.ts';
import { draw, pick, streamKey } from '../../../sim/data/random.ts';
import { milliseconds } from '../../../sim/data/time.ts';
import type { Protocol } from '../../../sim/protocol/protocol.ts';
import type { Intervention } from '../../../sim/scenario/intervention.ts';
import type { Scenario } from '../../../sim/scenario/scenario.ts';
import { serverIds } from '../../../sim/world/nodes.ts';
import { applicableRulesOf, setupVariantsOf } from '../../setup/modes.ts';

type Choose = <Item>(items: readonly Item[]) => Item;
/** Simultaneous actions. */
type Step = readonly Intervention[];

/** `plain` values are distinct and mean nothing. `awkward` names also occur in servers' variables. */
export type ValueNamingScheme = 'plain' | 'awkward values' | 'awkward keys' | 'repeated';

const MAX_SERVERS = 7;
const MAX_WRITES = 8;
const AWKWARD_VALUES = '0 1 10 2 c1 delete leader n1 n2 null put running true value x y'.split(' ');
const AWKWARD_KEYS = '1 2 epoch id k key leader log n1 role value version'.split(' ');

const createChoose = (seed: number, stream: string): Choose => {
  const key = streamKey(seed, stream);
  let count = 0;
  return (items) => pick(draw(key, count++), items);
};

/** Chooses some items and keeps their order, by which a protocol may break ties. */
const chooseSome = <Item>(
  choose: Choose,
  items: readonly Item[],
  count: number,
): readonly Item[] =>
  items.length <= count
    ? items
    : chooseSome(choose, items.toSpliced(choose([...items.keys()]), 1), count);

const drawSetup = (protocol: Protocol, choose: Choose): Scenario => {
  const { scenario } = freePlayOf(protocol);
  const { positions: _, ...unplaced } = scenario;
  const base =
    scenario.nodes > MAX_SERVERS ? { ...unplaced, nodes: 5, clients: [{}, {}] } : scenario;
  const modes = setupVariantsOf(protocol, base).map(({ changes }) => ({ ...base, ...changes }));
  const broken = applicableRulesOf(protocol, base).map(({ id }) => ({ ...base, rulesOff: [id] }));
  return choose(choose([[base], modes, broken].filter(({ length }) => length > 0)));
};

const write = (client: NodeId, key: string, to?: NodeId): Step => [
  { kind: 'operation', client, operation: { kind: 'put', key, value: '' }, ...(to && { to }) },
];

const ruin = (choose: Choose, nodes: readonly NodeId[]): Step =>
  choose<Step>([
    nodes.map((node) => ({ kind: 'kill', node })),
    nodes.map((node) => ({ kind: 'kill', node, destroys: true })),
    nodes.flatMap((node) => [
      { kind: 'kill', node },
      { kind: 'wipeDisk', node },
    ]),
  ]);

/** Writes, splits the cluster, writes and reads on its sides, and may then ruin some servers. */
const drawSteps = (choose: Choose, servers: readonly NodeId[]): readonly Step[] => {
  const majority = Math.min(servers.length - 1, Math.floor(servers.length / 2) + 1);
  const near = choose([
    ['n1'],
    chooseSome(choose, servers, 1),
    chooseSome(choose, servers, majority),
  ]);
  const far = servers.filter((id) => !near.includes(id));
  const key = (): string => choose(['x', 'x', 'x', 'y']);
  const some = (step: () => Step): readonly Step[] =>
    Array.from({ length: choose([0, 1, 2, 2]) }, step);
  return [
    ...some(() => write(choose(['c1', 'c2']), key())),
    [
      {
        kind: 'partition',
        groups: [
          [...near, 'c1'],
          [...far, 'c2'],
        ],
      },
    ],
    write('c1', 'x', choose(near)),
    ...some(() =>
      choose<Step>([
        write('c1', key(), choose(near)),
        write('c2', key(), choose(far)),
        [
          {
            kind: 'operation',
            client: 'c2',
            operation: { kind: 'get', key: 'x' },
            to: choose(far),
          },
        ],
        [],
      ]),
    ),
    choose([
      ruin(choose, near),
      ruin(choose, near),
      ruin(choose, [choose(servers)]),
      servers.map((node): Intervention => ({ kind: 'kill', node })),
      [],
    ]),
  ];
};

/** Creates a function that names the key and value of each request in turn. */
const createNamer = (
  naming: ValueNamingScheme,
  choose: Choose,
): ((action: Intervention) => Intervention) => {
  const [x = 'x', y = 'y'] = naming === 'awkward keys' ? chooseSome(choose, AWKWARD_KEYS, 2) : [];
  const values = {
    plain: [...'abcdefgh'].map((letter) => `q${letter}z`),
    'awkward values': chooseSome(choose, AWKWARD_VALUES, choose([5, MAX_WRITES])),
    'awkward keys': [...'12345678'],
    repeated: [...choose(['12121212', '12121212', '11221122'])],
  }[naming].values();
  return (action) => {
    if (action.kind !== 'operation' || !('key' in action.operation)) return action;
    const key = action.operation.key === 'x' ? x : y;
    return action.operation.kind === 'put'
      ? { ...action, operation: { kind: 'put', key, value: values.next().value ?? '' } }
      : { ...action, operation: { kind: 'get', key } };
  };
};

/** Draws a run with the default setup, another mode or a rule off. A seed's runs differ only in their names. */
export const generateLossyRun = (
  protocol: Protocol,
  seed: number,
  naming: ValueNamingScheme,
): Scenario => {
  const choose = createChoose(seed, protocol.id);
  const setup = drawSetup(protocol, choose);
  const name = createNamer(naming, createChoose(seed, `names ${protocol.id}`));
  let atMicros = freePlayOf(protocol).opensAtMicros ?? 0;
  const actions = drawSteps(choose, serverIds(setup)).flatMap((step) => {
    atMicros += milliseconds(choose([30, 400, 1_000, 1_000]));
    return step.map((action) => ({ atMicros, intervention: name(action) }));
  });
  return { ...setup, script: [...setup.script, ...actions] };
};
