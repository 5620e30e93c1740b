import type { ProtocolOptions } from '../../kit/protocol/definition.ts';
import type { NodeSnapshot } from '../../kit/protocol/invariant.ts';
import { decode } from '../../sim/data/tagged-json.ts';
import type { Program } from '../sandbox/program.ts';
import type { GuestTypes } from './node.ts';
import { type DefinitionOutline, definitionOf } from './outline.ts';

type Nodes = readonly NodeSnapshot<Readonly<Record<string, unknown>>>[];

/** The members of a definition that are not about its servers' behaviour. */
export type GuestOptions = Omit<ProtocolOptions<GuestTypes>, 'id'>;

/**
 * Returns the specification, invariants, stories and presentation that a program defines. The blank lab
 * takes them from the student's program, and a lecturer's lab from the lecturer's.
 * @throws CodeError if the definition is missing or malformed
 */
export const guestOptions = (
  program: Program,
  definition: DefinitionOutline = definitionOf(program),
  readState = (state: unknown): unknown => state,
): GuestOptions => {
  const { clients, presentation, replicas, specification, stories, summary, title } = definition;
  const call = (index: number, member: string, nodes: Nodes): unknown => {
    const plain = nodes.map(({ state: { self: _, ...state }, ...node }) => ({
      ...node,
      state: readState(state),
    }));
    const path = ['default', 'invariants', `${index}`, member];
    return decode(program.run({ kind: 'call', path, args: [plain] }).results[0] ?? '');
  };
  const invariants = definition.invariants?.map(({ at, explain, label, ...invariant }, index) => ({
    ...invariant,
    blamesState: true,
    holds: (nodes: Nodes) => Boolean(call(index, 'holds', nodes)),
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
