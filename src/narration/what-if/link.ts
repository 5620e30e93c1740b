import { freePlayOf } from '../../protocols/free-play.ts';
import { encodeLink } from '../../scenario/links/encode-link.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import { scenarioOfTrial, type WhatIfTable, type WhatIfTrial } from './table.ts';

/** Returns the URL hash that opens a What if run at its fault, or null if the run does not fit in a link. */
export const linkToTrial = (
  protocol: Protocol,
  table: Pick<WhatIfTable, 'question' | 'title'>,
  trial: Pick<WhatIfTrial, 'faultAtMicros' | 'scenario'>,
): string | null => {
  const link = encodeLink(
    {
      scenario: scenarioOfTrial(table, trial),
      atMicros: trial.faultAtMicros,
      eventCount: null,
      revision: protocol.revision,
    },
    [freePlayOf(protocol)],
  );
  return link.kind === 'link' ? link.hash : null;
};
