import {
  type Degradation,
  type Intervention,
  type InterventionOf,
  interventionFacts,
  type LinkSettings,
} from './intervention.ts';

/** Returns what an action changes on all links between servers, if anything. */
export const degradationIn = (action: Intervention): Degradation | undefined =>
  action.kind === 'setLink' ? action.betweenServers : undefined;

/** Whether an action gives every link the scenario's settings again. */
export const isLinkReset = (action: Intervention): boolean =>
  action.kind === 'heal' && action.resetsLinks === true;

/** Leaves out the amounts that are 0, and returns undefined if both are. */
export const withoutZeros = ({ extraDelayMicros, loss }: Degradation): Degradation | undefined => {
  if (!loss && !extraDelayMicros) return undefined;
  return { ...(loss ? { loss } : {}), ...(extraDelayMicros ? { extraDelayMicros } : {}) };
};

/** Returns the degradation in force after an action. It is undefined on a healthy network. */
export const degradationAfter = (
  before: Degradation | undefined,
  action: Intervention,
): Degradation | undefined => {
  const change = degradationIn(action);
  if (change === undefined) return isLinkReset(action) ? undefined : before;
  return withoutZeros({ ...before, ...change });
};

/** Returns the settings that messages meet on a link between two servers. */
export const degradeLink = (
  settings: LinkSettings,
  degradation: Degradation | undefined,
): LinkSettings => {
  if (degradation === undefined) return settings;
  const { extraDelayMicros = 0, loss = 0 } = degradation;
  const [least, most] = settings.latencyMicros;
  return {
    ...settings,
    latencyMicros: [least, most + extraDelayMicros],
    loss: Math.max(settings.loss, loss),
  };
};

/** Returns the changes to links that no later action has reset, in order. */
export const linkChangesInForce = (
  actions: readonly Intervention[],
): readonly InterventionOf<'setLink'>[] =>
  actions.slice(actions.findLastIndex(isLinkReset) + 1).filter((each) => each.kind === 'setLink');

/** Returns whether an action is a fault, a repair or neither. Only for a degradation does that depend on its values. */
export const effectOf = (action: Intervention): 'harm' | 'repair' | 'other' => {
  if (degradationIn(action) === undefined) return interventionFacts[action.kind].effect;
  return degradationAfter(undefined, action) ? 'harm' : 'repair';
};
