/** The entry point for simulating the cases of a What if table, in a worker or on the command line. */

export { findDecidingStepCaption } from './what-if/deciding-step.ts';
export { fillWhatIfTable } from './what-if/fill-table.ts';
