/** The entry point for the search for an indistinguishable run. Only the worker loads it. */

export { findTwin } from './local/find-twin.ts';
