import type { AnyStateMachine, AnyStateNode, AnyTransitionDefinition } from 'xstate';
import { combinationOf, nameOf, raisedBy } from '../../../kit/statechart/references.ts';
import { statesIn } from '../../../kit/statechart/structure.ts';
import { isOnDoneTransition, transitionDelayOf, transitionsOf } from './chart-graph.ts';

/** The placeholder value in exported source for a delay that the protocol computes at run time. */
const COMPUTED_DELAY_MILLIS = 1_000;

const ROOT_ID = 'chart';

const targetOf = (source: AnyStateNode, { key, parent, path }: AnyStateNode): string =>
  parent !== undefined && parent === source.parent ? key : [`#${ROOT_ID}`, ...path].join('.');

/**
 * Returns a name for an anonymous guard: its transition's description, or else one such as `leads to leader` or `case
 * 2`.
 */
const inlineName = (transition: AnyTransitionDefinition): string => {
  const { description, eventType, source, target: [target] = [] } = transition;
  const index = transitionsOf(source)
    .filter((each) => each.eventType === eventType)
    .indexOf(transition);
  return description ?? (target ? `leads to ${target.key}` : `case ${index + 1}`);
};

/** Returns a guard's source, and the names of the placeholders in it. */
const copyGuard = (
  guard: unknown,
  fallback: string,
): { source: string; names: readonly string[] } => {
  const combination = combinationOf(guard);
  if (combination === null) {
    const name = nameOf(guard) ?? fallback;
    return { source: JSON.stringify(name), names: [name] };
  }
  const { operands, operator } = combination;
  const parts = operands.map((each, index) => copyGuard(each, `${fallback}, part ${index + 1}`));
  const list = parts.map(({ source }) => source).join(', ');
  return {
    source: operator === 'not' ? `not(${list})` : `${operator}([${list}])`,
    names: parts.flatMap(({ names }) => names),
  };
};

const guardOf = (transition: AnyTransitionDefinition) =>
  transition.guard === undefined ? undefined : copyGuard(transition.guard, inlineName(transition));

/**
 * Matches a guard or a `raise` call in a chart's JSON. Their source code is quoted there as a string, and must be
 * unquoted.
 */
const QUOTED_SOURCE = /(?<=^ +"guard": )".*"|"raise\(.*\)"/gm;

/**
 * Returns a list in XState's shortest form: undefined if it is empty, the item itself if there is only one, and
 * otherwise the list.
 */
const compact = <Item>(items: readonly Item[]) => (items.length > 1 ? items : items[0]);

/**
 * Converts actions to their exported form. A `raise` copies the current event's fields, including `holds`, the list of
 * placeholder guards that pass, so that guards can pass for the raised event too.
 */
const actionsOf = (actions: readonly unknown[]) =>
  compact(
    actions.flatMap((each) => {
      const type = raisedBy(each);
      return type === null
        ? (nameOf(each) ?? [])
        : `raise(({ event }) => ({ ...event, type: ${JSON.stringify(type)} }))`;
    }),
  );

const candidatesOf = (transitions: readonly AnyTransitionDefinition[]) =>
  compact(
    transitions.map((each) => ({
      target: compact((each.target ?? []).map((target) => targetOf(each.source, target))),
      guard: guardOf(each)?.source,
      actions: actionsOf(each.actions),
      reenter: each.reenter || undefined,
      description: each.description,
    })),
  );

const recordOf = (entries: readonly (readonly [string, unknown])[]) =>
  entries.length === 0 ? undefined : Object.fromEntries(entries);

const configOf = (node: AnyStateNode): object => {
  const transitions = transitionsOf(node);
  const groupedBy = (keyOf: (transition: AnyTransitionDefinition) => string | undefined) =>
    recordOf(
      transitions
        .flatMap((each) => keyOf(each) || [])
        .map((key) => [key, candidatesOf(transitions.filter((each) => keyOf(each) === key))]),
    );
  return {
    description: node.description,
    type: ['atomic', 'compound'].includes(node.type) ? undefined : node.type,
    history: node.history || undefined,
    initial: node.type === 'compound' ? node.initial.target[0]?.key : undefined,
    entry: actionsOf(node.entry),
    exit: actionsOf(node.exit),
    on: groupedBy((each) =>
      isOnDoneTransition(each) || transitionDelayOf(each) ? undefined : each.eventType,
    ),
    after: groupedBy(transitionDelayOf),
    always: candidatesOf(transitions.filter(({ eventType }) => eventType === '')),
    onDone: candidatesOf(transitions.filter(isOnDoneTransition)),
    states: recordOf(Object.entries(node.states).map(([key, child]) => [key, configOf(child)])),
  };
};

const section = (
  title: string,
  comment: string,
  names: readonly string[],
  sourceOf: (name: string) => string,
): string =>
  names.length === 0
    ? ''
    : `  // ${comment}\n  ${title}: {\n${[...new Set(names)].map((name) => `    ${JSON.stringify(name)}: ${sourceOf(name)},\n`).join('')}  },\n`;

/**
 * Returns the source of a JavaScript module that defines a chart and imports only `xstate`. Guards and actions keep
 * their names, but are placeholders without the protocol's code.
 */
export const xstateSource = ({ implementations, root }: AnyStateMachine): string => {
  const transitions = statesIn(root).flatMap(transitionsOf);
  const guards = section(
    'guards',
    'A guard holds if the event lists its name: send({ type, holds: [name] }).',
    transitions.flatMap((each) => guardOf(each)?.names ?? []),
    (name) => `({ event }) => event.holds?.includes(${JSON.stringify(name)}) ?? false`,
  );
  const actions = section(
    'actions',
    'An action does nothing.',
    [
      ...statesIn(root).flatMap(({ entry, exit }) => [...entry, ...exit]),
      ...transitions.flatMap((each) => each.actions),
    ].flatMap((each) => nameOf(each) ?? []),
    () => '() => {}',
  );
  const delays = section(
    'delays',
    `In milliseconds. ${COMPUTED_DELAY_MILLIS} stands in for a delay that the protocol computes.`,
    transitions
      .flatMap((each) => transitionDelayOf(each) ?? [])
      .filter((delay) => Number.isNaN(Number(delay))),
    (name) =>
      `${typeof implementations.delays[name] === 'number' ? implementations.delays[name] : COMPUTED_DELAY_MILLIS}`,
  );
  const config = JSON.stringify({ id: ROOT_ID, ...configOf(root) }, null, 2).replace(
    QUOTED_SOURCE,
    (quoted) => JSON.parse(quoted),
  );
  const imports = [
    ...['and', 'not', 'or', 'raise'].filter((name) => config.includes(`${name}(`)),
    'setup',
  ];
  const source = `import { ${imports.join(', ')} } from "xstate";\n\n// Every state and transition is here. The guards and actions are placeholders, without the protocol's code.\nexport const machine = setup({\n${guards}${actions}${delays}}).createMachine(${config});\n`;
  return source.replace(/^( +)"([a-z]\w*)":/gim, '$1$2:');
};
