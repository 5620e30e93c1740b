import { checkInvariantResult } from '../../kit/diagnosis/invariant-result.ts';
import type { ProtocolOptions } from '../../kit/protocol/definition.ts';
import type { NodeSnapshot } from '../../kit/protocol/invariant.ts';
import type { SandboxedProgram } from '../../sandbox/lab/program.ts';
import { decode } from '../../sim/data/tagged-json.ts';
import type { GuestTypes } from './node.ts';
import { type DefinitionOutline, definitionOf } from './outline.ts';

type Nodes = readonly NodeSnapshot<Readonly<Record<string, unknown>>>[];

/** The members of a definition that are not about its servers' behaviour. */
export type GuestOptions = Omit<ProtocolOptions<GuestTypes>, 'id'>;

/** Calls a function of the invariant at an index. */
export type CallInvariant = (
  index: number,
  member: 'holds' | 'explain' | 'label' | 'at',
  nodes: Nodes,
  checkResult?: (result: unknown) => void,
) => unknown;

const callIn =
  (program: SandboxedProgram): CallInvariant =>
  (index, member, nodes, checkResult) => {
    const path = ['default', 'invariants', `${index}`, member];
    const result = decode(program.run({ kind: 'call', path, args: [nodes] }).results[0] ?? '');
    checkResult?.(result);
    return result;
  };

const withoutSelf = (nodes: Nodes): Nodes =>
  nodes.map(({ state: { self: _, ...state }, ...node }) => ({ ...node, state }));

/**
 * Returns the specification, invariants, stories and presentation that a program defines. The blank lab
 * takes them from the student's program, and a lecturer's lab from the lecturer's.
 * @throws CodeError if the definition is missing or malformed
 */
export const guestOptions = (
  program: SandboxedProgram,
  definition: DefinitionOutline = definitionOf(program),
  callInvariant = callIn(program),
): GuestOptions => {
  const { clients, presentation, replicas, specification, stories, summary, title } = definition;
  const call: CallInvariant = (index, member, nodes, checkResult) =>
    callInvariant(index, member, withoutSelf(nodes), checkResult);
  const invariants = definition.invariants?.map(({ at, explain, label, ...invariant }, index) => ({
    ...invariant,
    holds: (nodes: Nodes) =>
      call(index, 'holds', nodes, (result) => checkInvariantResult(invariant.name, result)),
    ...(explain && { explain: (nodes: Nodes) => String(call(index, 'explain', nodes)) }),
    label: label === '$function' ? (nodes: Nodes) => call(index, 'label', nodes) : label,
    ...(at === '$function' && { at: (nodes: Nodes) => call(index, 'at', nodes) }),
  }));
  const options = { clients, invariants, presentation, replicas, specification, stories };
  // `defineProtocol` checks the names of operations and specifications.
  return Object.fromEntries(
    Object.entries({ ...options, summary, title }).filter(([, value]) => value !== undefined),
  ) as GuestOptions;
};
