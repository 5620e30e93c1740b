/** The entry point for a server's variables, under the names that the pseudocode gives them. */

export { describeAssignments } from './variables/assignments.ts';
export { type DrawnChip, drawCopy } from './variables/pieces.ts';
export { changedVariables, createVariableReader, type VariableReader } from './variables/reader.ts';
export type { DrawnItem, VariableRow } from './variables/rows.ts';
export { valueText } from './variables/values.ts';
export { derivedRows, type VariablesView, variablesView } from './variables/view.ts';
