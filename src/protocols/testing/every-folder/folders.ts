import { existsSync } from 'node:fs';
import { randomFaultScript } from '../../../scenario/random-faults.ts';
import type { AdministratorAction } from '../../../sim/clients/operation.ts';
import type { NodeId } from '../../../sim/data/identifiers.ts';
import {
  draw,
  pick,
  randomBelow,
  randomInRange,
  shuffled,
  streamKey,
} from '../../../sim/data/random.ts';
import { milliseconds, seconds } from '../../../sim/data/time.ts';
import type { ParameterSpecification } from '../../../sim/protocol/paper.ts';
import { behaviourNames } from '../../../sim/protocol/parts/byzantine.ts';
import type { Guarantee } from '../../../sim/protocol/parts/properties.ts';
import type { Protocol } from '../../../sim/protocol/protocol.ts';
import type { ParameterValue } from '../../../sim/protocol/protocol-setup.ts';
import type { ScriptEntry } from '../../../sim/scenario/intervention.ts';
import type { Scenario } from '../../../sim/scenario/scenario.ts';
import { defaultWorkloadKinds } from '../../../sim/scenario/workload-kinds.ts';
import { protocols } from '../../index.ts';
import { randomProcessEvents } from '../process-events.ts';
import { isSelected } from './selected.ts';

/**
 * The folder that `npm run new-protocol` copies. It must pass the same tests, but is not in the
 * library.
 */
const template = {
  id: 'failure-detector',
  load: async () => (await import('../../../tools/protocol-template/index.ts')).failureDetector,
};

/** Test files share the registry, so it may hold a custom protocol that another test loaded. */
const hasFolder = ({ id }: { readonly id: string }): boolean =>
  existsSync(new URL(`../../${id}/index.ts`, import.meta.url));

/** The protocols under test, including the template. */
export const folders: readonly Protocol[] = await Promise.all(
  [...protocols.filter(hasFolder), template].filter(isSelected).map(({ load }) => load()),
);

/** The number of random seeds per folder. `npm run soak` sets QUORATE_SEEDS to thousands. */
export const seedCount = Number(process.env['QUORATE_SEEDS'] ?? 60);

/** The times at which a random run's faults end and the run itself ends. */
export const HEALED_AT_MICROS = seconds(3);
export const END_MICROS = seconds(9);

/** More servers than this would only take longer. */
const MOST_SERVERS = 6;

export type Fault = Guarantee['under'][number];

/** The faults used in random scripts. */
const allFaults: readonly Fault[] = [
  'crashes',
  'restarts',
  'pauses',
  'cuts',
  'loss',
  'duplication',
  'reordering',
  'clock-drift',
  'traitors',
];

/** Restricts a script to these faults. */
const limitedTo = (script: readonly ScriptEntry[], faults: readonly Fault[]) =>
  script.flatMap((entry): ScriptEntry[] => {
    const { intervention } = entry;
    const may = (fault: Fault): boolean => faults.includes(fault);
    switch (intervention.kind) {
      case 'kill':
        return may('crashes') ? [entry] : [];
      case 'restart':
        return may('restarts') ? [entry] : [];
      case 'pause':
      case 'resume':
        return may('pauses') ? [entry] : [];
      case 'partition':
      case 'cut':
      case 'heal':
        return may('cuts') ? [entry] : [];
      case 'setLink': {
        const { duplication = 0, loss = 0, reordering = 0 } = intervention.settings;
        const settings = {
          loss: may('loss') ? loss : 0,
          duplication: may('duplication') ? duplication : 0,
          reordering: may('reordering') ? reordering : 0,
        };
        return [{ ...entry, intervention: { ...intervention, settings } }];
      }
      default:
        return [entry];
    }
  });

/** Makes clocks run fast or slow for a while, and restores them when the faults end. */
const unevenClocks = (nodes: number, bits: () => number): readonly ScriptEntry[] =>
  Array.from({ length: nodes }, (_, place): ScriptEntry[] => {
    const node = `n${place + 1}`;
    const rate = pick(bits(), [0.5, 0.9, 1, 1.1, 2]);
    const atMicros = randomInRange(bits(), [0, HEALED_AT_MICROS - 1]);
    return [
      { atMicros, intervention: { kind: 'setClock', node, rate } },
      { atMicros: HEALED_AT_MICROS, intervention: { kind: 'setClock', node, rate: 1 } },
    ];
  }).flat();

/**
 * Makes as many servers Byzantine as the protocol tolerates, with any behaviour, before the first
 * fault.
 */
const randomTraitors = (
  { tolerates, ...protocol }: Protocol,
  { nodes, parameters, seed }: { nodes: number; parameters: Parameters; seed: number },
): readonly ScriptEntry[] => {
  const key = streamKey(seed, 'traitors');
  const servers = Array.from({ length: nodes }, (_, place) => `n${place + 1}`);
  return shuffled(draw(key, 0), servers)
    .slice(0, tolerates?.(nodes, parameters) ?? 0)
    .map((node, place) => ({
      atMicros: randomInRange(draw(key, 2 * place + 1), [0, milliseconds(199)]),
      intervention: {
        kind: 'betray',
        node,
        behaviour: pick(draw(key, 2 * place + 2), behaviourNames(protocol)),
      },
    }));
};

/** Returns random administrator requests, if the protocol supports them. */
const randomAdministration = (
  { adminActions = [] }: Protocol,
  { nodes, seed }: { readonly nodes: number; readonly seed: number },
): readonly ScriptEntry[] => {
  const key = streamKey(seed, 'administration');
  const servers = Array.from({ length: nodes }, (_, place) => `n${place + 1}`);
  const one = (place: number): NodeId => pick(draw(key, place), servers);
  const actions = [0, 1, 2, 3, 4].flatMap((place): AdministratorAction[] => {
    const kind = adminActions.length === 0 ? null : pick(draw(key, 10 + place), adminActions);
    if (kind === 'transferLeadership') return [{ kind, to: one(place) }];
    if (kind === 'split') return [{ kind, atKey: pick(draw(key, place), ['x', 'y']) }];
    if (kind !== 'changeMembers') return [];
    const gone = place % 2 === 0 ? one(place) : null;
    return [{ kind, members: servers.filter((each) => each !== gone) }];
  });
  return actions.map((action, place) => ({
    atMicros: milliseconds(400 * (place + 1)),
    intervention: { kind: 'operation', client: 'c2', operation: { kind: 'administer', action } },
  }));
};

/** Returns each distinct set of faults under which a protocol guarantees a property. */
export const faultSetsOf = ({ guarantees }: Protocol): readonly (readonly Fault[])[] => {
  const sets = guarantees
    .filter(({ holds }) => holds)
    .map(({ under }) => allFaults.filter((fault) => under.includes(fault)));
  const known = new Map(sets.map((set) => [set.join(), set]));
  return known.size > 0 ? [...known.values()] : [allFaults];
};

type Parameters = Readonly<Record<string, ParameterValue>>;

/**
 * Picks a parameter's value: usually its default, otherwise another option. Durations are
 * unchanged.
 */
/** Parameters that are newer than their protocol's `regressionSeeds`. A separate stream keeps those runs. */
const LATE_PARAMETERS = ['forwardWrites', 'announceCommits', 'fetchMode'];

/** Switches that take away a rule of the paper. Random runs keep all rules on. */
const RULE_PARAMETERS = ['stickyAfterRemoval'];

const valueFor = (specification: ParameterSpecification, bits: () => number): ParameterValue => {
  const isOther = randomBelow(bits(), 3) === 0;
  const drawn = bits();
  if (!isOther) return specification.default;
  switch (specification.kind) {
    case 'switch':
      return drawn % 2 === 0;
    case 'choice':
      return pick(drawn, specification.choices).value;
    case 'count':
      return pick(drawn, [specification.minimum, specification.default]);
    case 'perServer':
    case 'duration':
      return specification.default;
  }
};

/** Returns a protocol's default parameters. */
export const defaultsOf = ({ parameters }: Protocol): Parameters =>
  Object.fromEntries(parameters.map((each) => [each.name, each.default]));

/** The operations that edit a list by position. */
export const positionalEdits = ['insertAt', 'deleteAt'] as const;

/**
 * Builds a seeded scenario with three seconds of faults and client requests, followed by six seconds
 * of recovery.
 */
export const randomRun = (
  protocol: Protocol,
  seed: number,
  faults: readonly Fault[] = allFaults,
): Scenario => {
  const key = streamKey(seed, `conformance ${protocol.id}`);
  let count = 0;
  const bits = (): number => draw(key, count++);
  const sizes = protocol.nodeCounts.choices.filter((size) => size <= MOST_SERVERS);
  const nodes = pick(bits(), sizes.length > 0 ? sizes : [protocol.nodeCounts.minimum]);
  // Use the opening story's client settings, because some protocols do not tolerate retries.
  const { clientSettings, parameters: opened = {} } = protocol.scenarios[0]?.scenario ?? {};
  let lateCount = 0;
  const lateBits = (): number => draw(streamKey(seed, `late ${protocol.id}`), lateCount++);
  const drawn = Object.fromEntries(
    protocol.parameters
      .filter(({ name }) => !RULE_PARAMETERS.includes(name))
      .map((each) => [
        each.name,
        valueFor(each, LATE_PARAMETERS.includes(each.name) ? lateBits : bits),
      ]),
  );
  const shortened = { ...defaultsOf(protocol), ...opened };
  const candidate: Parameters = { ...shortened, ...drawn };
  const parameters = protocol.checkParameters?.(candidate) ? shortened : candidate;
  const workload = {
    everyMicros: [milliseconds(80), milliseconds(400)] as const,
    keys: ['x', 'y'],
    operations: defaultWorkloadKinds(protocol).filter(
      (kind) => !['sample', ...positionalEdits].includes(kind),
    ),
  };
  // In half of the runs, two more clients edit a list. Lost writes cannot be detected in a list
  // edited this way.
  const edits = positionalEdits.filter((kind) => protocol.operations.includes(kind));
  const editing = { ...workload, keys: ['list'], operations: ['get', ...edits] as const };
  const editors = seed % 2 === 1 && edits.length > 0 ? [editing, editing] : [];
  return {
    protocol: protocol.id,
    title: `Random faults, seed ${seed}`,
    seed,
    nodes,
    clients: [workload, workload, ...editors]
      .filter(({ operations }) => operations.length > 0)
      .map((each) => ({ workload: each })),
    ...(clientSettings === undefined ? {} : { clientSettings }),
    parameters,
    diskMicros: pick(bits(), [
      [200, 1_000],
      [1_000, 20_000],
      [0, 0],
    ] as const),
    script: [
      ...limitedTo(randomFaultScript(seed, nodes, HEALED_AT_MICROS), faults),
      ...(faults.includes('clock-drift') ? unevenClocks(nodes, bits) : []),
      ...randomAdministration(protocol, { nodes, seed }),
      ...randomProcessEvents(protocol, { nodes, seed }, HEALED_AT_MICROS),
      ...(faults.includes('traitors') ? randomTraitors(protocol, { nodes, parameters, seed }) : []),
    ].toSorted((a, b) => a.atMicros - b.atMicros),
    untilMicros: END_MICROS,
  };
};

/** Returns the properties that a protocol guarantees with these faults and parameters. */
export const guaranteedIn = (
  protocol: Protocol,
  parameters: Parameters,
  faults: readonly Fault[],
): readonly string[] => {
  const all = { ...defaultsOf(protocol), ...parameters };
  const about = protocol.guarantees.filter(({ parameters: stated = {} }) =>
    Object.entries(stated).every(([name, value]) => all[name] === value),
  );
  const denied = about.filter(
    ({ holds, under }) => !holds && under.every((fault) => faults.includes(fault)),
  );
  const kept = about.filter(
    ({ holds, under }) => holds && faults.every((fault) => under.includes(fault)),
  );
  return [...new Set(kept.map(({ verdict }) => verdict))].filter(
    (verdict) => !denied.some((each) => each.verdict === verdict),
  );
};

/** Returns the command that repeats a failing seed. */
export const replayOf = (protocol: Protocol, seed: number): string =>
  `QUORATE_PROTOCOLS=${protocol.id} QUORATE_FIRST_SEED=${seed} QUORATE_SEEDS=1 QUORATE_SHARED=seeds npx vitest run every-folder`;
