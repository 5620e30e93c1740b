import type { Deviation } from '../changes/choice.ts';
import type { MachineDriver, MachineEvent } from '../machine/driver.ts';
import type { AnyEffect } from '../machine/effect.ts';
import type { NodeState } from '../run/record.ts';
import { withContext, withRules } from './late-rules.ts';
import type { WorldState } from './state.ts';

const withSelf = (state: NodeState, self: object): NodeState =>
  withContext(state, { ...Object(state.context), self });

/**
 * Takes a server's step at or after a choice, and then gives it its own rules back. A step that follows the algorithm
 * still has empty `changes`, so that its notes give no reason that the choice may have made false.
 */
export const stepUnderChoice = (
  { protocol }: WorldState,
  { changes = {}, overrides, ruleOff }: Deviation,
  driver: MachineDriver,
  state: NodeState,
  event: MachineEvent,
): NodeState => {
  const { self }: { readonly self: { readonly rules: object } } = Object(state.context);
  const rules = ruleOff ? { ...self.rules, [ruleOff]: false } : self.rules;
  const before = withRules(protocol, withSelf(state, { ...self, changes, overrides }), rules);
  const after = driver.step(before, event, true);
  return after === before ? state : withSelf(withRules(protocol, after, self.rules), self);
};

/** Removes the words from a note of a chosen step, whose only reason is the choice. */
export const withoutReason = (effect: AnyEffect): AnyEffect => {
  if (effect.kind !== 'note') return effect;
  const { callout: _callout, values: _values, ...note } = effect;
  return { ...note, text: '' };
};
