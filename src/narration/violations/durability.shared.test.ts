import { isRegistered } from '../../protocols/testing/every-folder/selected.ts';
import type { SharedTests } from '../../protocols/testing/every-folder/shared-runs.ts';
import { declareDurabilityTests } from './testing/describe-durability.ts';

/** Their `put` gives an order, and their `get` returns a decision. */
const GENERALS = ['byzantine-generals', 'two-generals'];

const REGRESSION_SEEDS = {
  abd: [1009],
  dynamo: [1013],
  leases: [1004],
  spanner: [1006],
  'virtual-synchrony': [1001, 1002, 1003],
};

export const appliesTo = (protocol) =>
  isRegistered(protocol) && protocol.operations.includes('put') && !GENERALS.includes(protocol.id);

export const tests: SharedTests = (protocol) =>
  declareDurabilityTests(protocol, 8, REGRESSION_SEEDS[protocol.id]);
