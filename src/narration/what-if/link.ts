import { freePlayOf } from '../../protocols/free-play.ts';
import { encodeLink } from '../../scenario/links/encode-link.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import { type CaseTable, scenarioOf, type WhatIfTrial } from './table.ts';

/** Returns the URL hash that opens a What if run at its fault, or null if the run does not fit in a link. */
export const linkToTrial = (
  protocol: Protocol,
  table: Pick<CaseTable, 'question' | 'title'>,
  trial: Pick<WhatIfTrial, 'faultAtMicros' | 'scenario'>,
): string | null => {
  const link = encodeLink(
    {
      scenario: scenarioOf(table, trial),
      atMicros: trial.faultAtMicros,
      eventCount: null,
      revision: protocol.revision,
    },
    [freePlayOf(protocol)],
  );
  return link.kind === 'link' ? link.hash : null;
};
