/** The entry point for the search for an indistinguishable run. Only the worker loads it. */

export { findIndistinguishableRun } from './local/find-indistinguishable-run.ts';
