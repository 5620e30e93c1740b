/** The search for a twin, which only the worker loads. */

export { findTwin } from './local/find-twin.ts';
