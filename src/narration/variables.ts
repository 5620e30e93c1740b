/** The entry point for a server's variables, under the names that the pseudocode gives them. */

export { describeAssignments } from './variables/assignments.ts';
export { copyToDisplayPieces, type StyledValueChip } from './variables/pieces.ts';
export { changedVariables, createVariableReader, type VariableReader } from './variables/reader.ts';
export type { ValueDisplayItem, VariableRow } from './variables/rows.ts';
export { valueText } from './variables/values.ts';
export {
  derivedVariableRows,
  type ServerVariablesViewModel,
  serverVariablesViewModel,
} from './variables/view.ts';
