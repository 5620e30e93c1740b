/** The entry point for simulating the cases of a What if table, in a worker or on the command line. */

export { findDecidingStep } from './what-if/deciding-step.ts';
export { fillTable } from './what-if/fill-table.ts';
