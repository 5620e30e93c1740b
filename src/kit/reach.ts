/** @deprecated Import from `connectivity.ts`. */
export { Connectivity as Reach } from './liveness/connectivity.ts';
