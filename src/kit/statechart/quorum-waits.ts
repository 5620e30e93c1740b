/* Finds the `quorum` guards of a machine, and reports the steps in which they hold. */
import {
  type AnyStateMachine,
  type AnyStateNode,
  type AnyTransitionDefinition,
  and,
  type MachineContext,
} from 'xstate';
import type { AnyEffect, NoteEffect } from '../../sim/machine/effect.ts';
import { ancestry, statesIn } from '../../sim/machine/statechart.ts';
import type { Count } from '../../sim/protocol/quorums.ts';
import type { NodeContext, NodeTypes } from '../node/types.ts';
import { formatList } from '../presentation/words.ts';
import { inNodeOrder } from '../replica/quorum.ts';
import { appendReasons } from './descriptions.ts';
import { findCompleteQuorum, nounOf, type QuorumRule, quorumRuleOf } from './quorum.ts';
import { combinationOf, nameOf } from './references.ts';
import { LEADING_STATES } from './state-values.ts';

/** A transition that waits for a quorum. */
export interface QuorumWait extends QuorumRule {
  readonly transition: AnyTransitionDefinition;
  /** Whether it makes its server the leader. */
  readonly elects: boolean;
}

/** A quorum that has let a transition be taken. */
export interface ReachedQuorum {
  /** The index of its wait in `quorumWaitsOf`. */
  readonly index: number;
  readonly wait: QuorumWait;
  readonly count: Count;
}

const QUORUM_NOTE = 'quorate.quorum';

/** Lists the quorums in a guard, through its names, `and` and `or`. Under `not`, a quorum is not what is awaited. */
const rulesIn = (guard: unknown, machine: AnyStateMachine): readonly QuorumRule[] => {
  const name = nameOf(guard);
  const resolved = name === null ? guard : machine.implementations.guards[name];
  const { operands = [], operator } = combinationOf(resolved) ?? {};
  const rule = quorumRuleOf(resolved);
  if (rule) return [rule];
  return operator === 'not' ? [] : operands.flatMap((each) => rulesIn(each, machine));
};

const leads = (state: AnyStateNode): boolean =>
  ancestry(state).some(({ key }) => LEADING_STATES.includes(key));

/** Lists the transitions of a machine that wait for a quorum, in document order. */
export const quorumWaitsOf = (machine: AnyStateMachine): readonly QuorumWait[] =>
  statesIn(machine.root)
    .flatMap(({ always = [], transitions }) => [...always, ...[...transitions.values()].flat()])
    .flatMap((transition) => {
      const elects = !leads(transition.source) && (transition.target ?? []).some(leads);
      return rulesIn(transition.guard, machine).map((rule) => ({ ...rule, transition, elects }));
    });

/** Makes a machine's quorum transitions add their counts to `node.reachedQuorums`. The machine must be a private copy. */
export const recordQuorums = (machine: AnyStateMachine): void => {
  for (const [index, wait] of quorumWaitsOf(machine).entries()) {
    const record = ({ context }: { readonly context: MachineContext }): boolean => {
      const count = findCompleteQuorum(wait, context);
      if (count) context['node'].reachedQuorums.set(wait.list, { index, wait, count });
      return true;
    };
    wait.transition.guard = and([wait.transition.guard as never, record]) as never;
  }
};

/** Words the members of a quorum: "from n1, n2 and n4 (3 of 5)". */
export const formatMembers = ({ have, total }: Count): string =>
  `from ${formatList(inNodeOrder(have))} (${have.length} of ${total})`;

/** Reports a quorum as a note of its step. Only an election has a text, since it is an outcome. */
export const noteQuorum = (
  step: NodeContext<NodeTypes>,
  { count, index, wait: { elects, list, transition } }: ReachedQuorum,
  eventType: string,
): void => {
  const elected = `is elected, with ${nounOf(list)} ${formatMembers(count)}`;
  step.note(elects ? appendReasons(elected, [transition.description ?? []].flat()) : '', {
    id: QUORUM_NOTE,
    // A note's data holds no lists.
    data: { index, have: count.have.join(' '), needed: count.needed, total: count.total },
    quorum: [eventType],
    ...(elects && { outcome: 'elected' }),
  });
};

/** Returns whether an effect is the note of a quorum. */
export const isQuorumNote = (effect: AnyEffect): effect is NoteEffect =>
  effect.kind === 'note' && effect.id === QUORUM_NOTE;

/** Returns the quorum that a note reports, or null for any other note. */
export const readQuorumNote = (
  { data = {}, id }: NoteEffect,
  waits: readonly QuorumWait[],
): ReachedQuorum | null => {
  const index = Number(data['index']);
  const wait = id === QUORUM_NOTE ? waits[index] : undefined;
  if (wait === undefined) return null;
  const have = String(data['have']).split(' ');
  const count = { have, needed: Number(data['needed']), total: Number(data['total']) };
  return { index, wait, count };
};
