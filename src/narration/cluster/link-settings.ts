import type { NodeId } from '../../sim/data/identifiers.ts';
import type { Run } from '../../sim/run/run.ts';
import { linkChangesInForce } from '../../sim/scenario/degradation.ts';
import type { InterventionOf, LinkSettings } from '../../sim/scenario/intervention.ts';
import { latencyByRegion } from '../../sim/scenario/regions.ts';
import { defaultLinkSettings, type Scenario } from '../../sim/scenario/scenario.ts';

/** Returns the changes to links that are in force at the moment shown. */
export const linkChangesOf = ({
  eventCount,
  interventions,
}: Pick<Run, 'eventCount' | 'interventions'>): readonly InterventionOf<'setLink'>[] =>
  linkChangesInForce(
    interventions.flatMap(({ entry, index, selected, skipped }) =>
      index < eventCount && !skipped && selected?.isDone !== false ? entry.intervention : [],
    ),
  );

/** Returns the settings that a scenario and some changes give a link, apart from a lossy or slow network. */
export const ownLinkSettings = (
  { network, regions }: Scenario,
  from: NodeId,
  to: NodeId,
  changes: readonly InterventionOf<'setLink'>[] = [],
): LinkSettings => {
  const latencyMicros = regions && latencyByRegion(regions, from, to);
  const settings = { ...defaultLinkSettings, ...network, ...(latencyMicros && { latencyMicros }) };
  for (const change of changes)
    if ((change.from ?? from) === from && (change.to ?? to) === to)
      Object.assign(settings, change.settings);
  return settings;
};
