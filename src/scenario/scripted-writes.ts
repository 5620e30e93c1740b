import { type Written, writtenBy } from '../sim/clients/operation.ts';
import type { Scenario } from '../sim/scenario/scenario.ts';

/** Returns the writes of a script, which hold every value that the user has typed. */
export const scriptedWrites = ({ script }: Pick<Scenario, 'script'>): readonly Written[] =>
  script.flatMap(({ intervention }) =>
    intervention.kind === 'operation' ? writtenBy(intervention.operation) : [],
  );
