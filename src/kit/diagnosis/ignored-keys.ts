/* Finds the parts of a machine that XState 5 skips without a word. Its development build reports only a few, and Quorate uses the production build. */

import type { AnyStateNode } from 'xstate';
import { isObject } from '../../sim/data/type-guards.ts';
import { statechartOf, statesIn } from '../../sim/machine/statechart.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import { closestName } from '../../story/names.ts';

interface Keys {
  readonly known: readonly string[];
  /** What to write in place of a key of XState 4, or of one that belongs elsewhere. */
  readonly replacements: ReadonlyMap<string, string>;
}

const IN_SETUP = (key: string): readonly [string, string] => [key, `setup({ ${key} })`];

const STATE_KEYS: Keys = {
  known: [
    ...'after always context description entry exit history id initial invoke meta on onDone'.split(
      ' ',
    ),
    ...'options order output route schemas states tags target type types version'.split(' '),
    // XState 4 needed these for its types, or to behave as XState 5 does.
    ...'predictableActionArguments preserveActionOrder schema tsTypes'.split(' '),
  ],
  replacements: new Map([
    ['onEntry', '"entry"'],
    ['onExit', '"exit"'],
    ['activities', '"after" or "entry"'],
    ['parallel', "type: 'parallel'"],
    ['data', '"output"'],
    ['key', '"id"'],
    ['actions', '"entry", or setup({ actions }) to name them'],
    ...['guards', 'delays'].map(IN_SETUP),
  ]),
};

const TRANSITION_KEYS: Keys = {
  known: ['actions', 'description', 'guard', 'meta', 'reenter', 'target'],
  replacements: new Map([
    ['cond', '"guard"'],
    ['guards', '"guard"'],
    ['in', '"guard" with stateIn(…)'],
    ['action', '"actions"'],
    ['internal', '"reenter", which means the opposite'],
    ['delay', "after: { 100: 'next' }"],
  ]),
};

const describeKeys = (config: object, { known, replacements }: Keys): readonly string[] =>
  Object.entries(config).flatMap(([key, value]) => {
    if (known.includes(key) || value === undefined) return [];
    const closest = closestName(key, known);
    const remedy = replacements.get(key) ?? (closest && `"${closest}"`);
    return `"${key}", which XState 5 ignores. ${remedy ? `Use ${remedy}` : 'Remove it, or move it into "meta"'}.`;
  });

/** XState 4 took lists here. XState 5 reads their positions as the keys. */
const LISTS = {
  after:
    "whose positions XState 5 reads as delays of 0 ms, 1 ms and so on. Write after: { 100: 'next' }.",
  on: "whose positions XState 5 reads as the names of events. Write on: { ping: 'next' }.",
} as const;

/** A wildcard is a whole descriptor, or its last part. */
const isMisplacedWildcard = (descriptor: string): boolean =>
  descriptor.replace(/(?:^|\.)\*$/, '').includes('*');

const describeState = ({ config }: AnyStateNode): readonly string[] => {
  const lists = (['after', 'on'] as const).filter((key) => Array.isArray(config[key]));
  const keyed = [config.after, config.on].flatMap((each) =>
    each === undefined || Array.isArray(each) ? [] : Object.values(each),
  );
  const transitions = [...keyed, config.always, config.onDone, config.initial].flat();
  return [
    ...describeKeys(config, STATE_KEYS),
    ...lists.map((key) => `a list as "${key}", ${LISTS[key]}`),
    ...transitions
      .filter(isObject)
      .flatMap((transition) => describeKeys(transition, TRANSITION_KEYS))
      .map((problem) => `a transition with ${problem}`),
    ...Object.keys(config.on ?? {})
      .filter(isMisplacedWildcard)
      .map((event) => `the event "${event}", which matches nothing. Write "*" or "vote.*".`),
  ];
};

/** Returns a warning for each key of a protocol's machine that has no effect, with its spelling in XState 5. */
export const ignoredKeyWarnings = ({ machine }: Protocol): readonly string[] => {
  const root = statechartOf(machine)?.root;
  return (root ? statesIn(root) : []).flatMap((state) => {
    const subject = state.parent ? `The state "${state.path.join('.')}"` : 'The machine';
    return [...new Set(describeState(state))].map((problem) => `${subject} has ${problem}`);
  });
};
