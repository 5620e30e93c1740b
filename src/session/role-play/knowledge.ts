import { type RolePlayQuestion, restartBefore } from '../../hunt/role-play/question.ts';
import type { Listing } from '../../kit/algorithm/listing.ts';
import { roleText } from '../../kit/presentation/words.ts';
import { copiesInFlight, nodeDescriptionOf } from '../../narration/cluster.ts';
import {
  copyToDisplayPieces,
  type ServerVariablesViewModel,
  serverVariablesViewModel,
  type VariableReader,
  type VariableRow,
} from '../../narration/variables.ts';
import type { NodeId } from '../../sim/data/identifiers.ts';
import { describeNodeStep, type NodeStepDescription } from '../inspector/describe-step.ts';
import { messageCardFieldsOf } from '../messages/explain-message.ts';
import { fieldRows } from '../variables/field-rows.ts';

/** Everything that a server has when it decides: one input, and its own variables. */
export interface ServerKnowledgeAtDecision {
  readonly server: NodeId;
  readonly role: string;
  readonly input: NodeStepDescription['input'];
  /** The sender of the input, or null for a timer or a restart. */
  readonly sender: NodeId | null;
  readonly fields: readonly VariableRow[];
  readonly variables: ServerVariablesViewModel;
  /** The subset of `variables` that the decision needs, for a small screen or large type. */
  readonly keyVariables: ServerVariablesViewModel;
}

const keepVariables = (
  view: ServerVariablesViewModel,
  names: readonly string[],
): ServerVariablesViewModel => ({
  ...view,
  boxes: view.boxes.flatMap((box) => {
    const rows = box.rows.filter(({ name }) => names.includes(name));
    const peers = rows.some(({ kind }) => kind === 'table') ? box.peers : [];
    return rows.length === 0 ? [] : { ...box, rows, peers };
  }),
});

/** Marks rows to be shown in full, because a collapsed collection could hide the item that the decision depends on. */
const unfold = (rows: readonly VariableRow[]): readonly VariableRow[] =>
  rows.map((row) => ({ ...row, isWhole: true }));

/** Returns what a question's server knows just before its step. */
export const readServerKnowledge = (
  { decision, rolePlay, run, step }: RolePlayQuestion,
  reader: VariableReader,
  listing: Listing,
): ServerKnowledgeAtDecision => {
  const node = run.world.node(decision.at[0]);
  const sent = step.kind === 'deliver' ? step.message : null;
  const fields = (sent ? messageCardFieldsOf(run, listing, sent) : [])
    .filter(({ isFolded }) => !isFolded)
    .map((each) => (each.gloss ? { ...each, name: `${each.name} (${each.gloss})` } : each));
  const copies = sent ? copiesInFlight(run, sent) : [];
  const rows = fields.flatMap((field): readonly VariableRow[] => {
    const details = rolePlay.fieldDetails?.[field.name]?.(field.value as never);
    if (details === undefined) return fieldRows(run.protocol, [field], copies);
    const pieces = [
      ...copies.map((copy) => copyToDisplayPieces(run.protocol, copy)),
      ` ${details}`,
    ];
    return [{ name: field.name, kind: 'single', items: [{ pieces }] }];
  });
  const restart = decision.at[1] === 'restart' ? restartBefore(run, step) : null;
  const view = serverVariablesViewModel(reader, node, null);
  const variables = {
    ...view,
    boxes: view.boxes.map((box) => ({ ...box, rows: unfold(box.rows) })),
  };
  return {
    server: node.id,
    role: roleText(nodeDescriptionOf(run.protocol, node.state)),
    input: describeNodeStep(reader, restart ?? step).input,
    sender: sent?.from ?? null,
    fields: unfold(rows),
    variables,
    keyVariables: decision.variables ? keepVariables(variables, decision.variables) : variables,
  };
};
