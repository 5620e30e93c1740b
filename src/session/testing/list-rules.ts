import { listSafeguards } from '../../hunt/safeguards/search.ts';
import type { Run } from '../../sim/run/run.ts';

/** Returns a transcript's lines for the rules that a run has needed. */
export const listProtectingRuleLines = async ({
  nowMicros,
  protocol,
  scenario,
}: Run): Promise<readonly string[]> =>
  (await listSafeguards(protocol, scenario, nowMicros)).map(
    ({ rule, sentence }) => `Without ${rule}: ${sentence}`,
  );
