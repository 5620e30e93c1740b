/* Finds the definition of the servers in a protocol file: their machine with its named guards and actions, or their handlers. */
import { initializerOf } from './bindings.ts';
import { childOf, type SyntaxTreeNode, siblingOf } from './syntax.ts';
import {
  argumentOf,
  type PossibleMemberDefinition,
  type StaticValueResolver,
  type Value,
} from './values.ts';

/**
 * The expressions that define the servers. The path of every state, transition, guard or action starts at one of them.
 */
export interface ServerDefinitionSource {
  /** The machine's configuration, or the definition that has the handlers. */
  readonly root: Value | null;
  /** The property `machine`, which encloses every part of the machine. */
  readonly machine: PossibleMemberDefinition | null;
  /** The arguments of `provide`, `extend` and `setup`, or the second of `createMachine`. An earlier one overrides a later one. */
  readonly implementations: readonly (Value | null)[];
}

/** Lists the expressions that a file exports. The default export comes first. */
const listExports = (nodes: readonly SyntaxTreeNode[]): readonly SyntaxTreeNode[] => {
  const declarations = nodes.filter(({ name }) => name === 'ExportDeclaration');
  const isDefault = (node: SyntaxTreeNode): boolean =>
    siblingOf(node, -1)?.name === 'default' || siblingOf(node, 2)?.text === 'default';
  const exported = declarations.flatMap((declaration) => {
    if (childOf(declaration, 'default')) return declaration.parts.slice(-1);
    const variables = childOf(declaration, 'VariableDeclaration')?.parts ?? [];
    const names = childOf(declaration, 'ExportGroup')?.parts ?? [];
    return [
      ...variables.flatMap((each) => initializerOf(each) ?? []),
      ...names.filter((each) => each.name === 'VariableName' && siblingOf(each, -1)?.name !== 'as'),
    ];
  });
  return [...exported.filter(isDefault), ...exported.filter((each) => !isDefault(each))];
};

const NO_MACHINE = { root: null, implementations: [null] };

const listSetups = (value: Value | undefined): readonly (Value | null)[] => {
  if (value?.callee === 'setup') return [argumentOf(value, 0)];
  return value?.callee === '.extend'
    ? [argumentOf(value, 0), ...listSetups(value.receiver)]
    : [null];
};

const readMachine = (value: Value | null | undefined): Omit<ServerDefinitionSource, 'machine'> => {
  if (value?.callee === 'createMachine')
    return { root: argumentOf(value, 0), implementations: [argumentOf(value, 1)] };
  if (value?.callee === '.createMachine')
    return { root: argumentOf(value, 0), implementations: listSetups(value.receiver) };
  if (value?.callee !== '.provide') return NO_MACHINE;
  const { implementations, root } = readMachine(value.receiver);
  return { root, implementations: [argumentOf(value, 0), ...implementations] };
};

/** Returns the only candidate for a member, or null. */
const memberOf = (
  values: StaticValueResolver,
  object: Value | null,
  key: string,
): PossibleMemberDefinition | null => {
  const [member = null, second] = values.membersOf(object, key);
  return second === undefined ? member : null;
};

/** Returns the definition in a call of `defineProtocol`, or that of its `node`. */
const definitionIn = (values: StaticValueResolver, call: Value): Value | null => {
  const definition = argumentOf(call, 0);
  if (values.membersOf(definition, 'node').every((each) => each === null)) return definition;
  const node = values.resolve(memberOf(values, definition, 'node')?.value);
  return node?.callee === 'defineNode' ? argumentOf(node, 0) : null;
};

/** Finds the servers' definition, as the sandbox chooses it among a file's exports. */
export const findServerSource = (
  nodes: readonly SyntaxTreeNode[],
  values: StaticValueResolver,
  hasMachine: boolean,
): ServerDefinitionSource => {
  const exported = listExports(nodes).map((node) => values.resolve({ node }));
  const protocol = exported.find((each) => each?.callee === 'defineProtocol');
  if (!protocol) {
    // A file may export just a machine, without `defineProtocol`. That machine is trusted only if no unresolved export
    // could be a protocol with a different machine.
    const definesProtocol = nodes.some(({ text }) => text === 'defineProtocol');
    const isSure = !definesProtocol && exported[0] !== null;
    const machine = exported.find((each) => readMachine(each).root !== null);
    return { ...readMachine(isSure ? machine : null), machine: null };
  }
  const definition = definitionIn(values, protocol);
  if (!hasMachine) return { root: definition, machine: null, implementations: [] };
  const machine = memberOf(values, definition, 'machine');
  return { ...readMachine(values.resolve(machine?.value)), machine };
};
