import type { Scenario } from './scenario.ts';

/** The group of every field. Code that derives a scenario drops whole groups, so a new field is classified only here. */
const FIELD_GROUPS = {
  protocol: 'setup',
  revision: 'setup',
  seed: 'setup',
  nodes: 'setup',
  clients: 'setup',
  clientSettings: 'setup',
  parameters: 'setup',
  rulesOff: 'setup',
  changes: 'setup',
  disks: 'setup',
  untilMicros: 'setup',
  engineRevision: 'engine',
  network: 'environment',
  diskMicros: 'environment',
  diskSettings: 'environment',
  jitterMicros: 'environment',
  costs: 'environment',
  regions: 'environment',
  script: 'actions',
  rulesOffFromMicros: 'actions',
  title: 'title',
  story: 'origin',
  freePlay: 'origin',
  captions: 'narration',
  afterwards: 'narration',
  expectations: 'expectations',
  expectedValues: 'expectations',
  challenge: 'challenge',
  positions: 'layout',
} as const satisfies Record<keyof Scenario, string>;

type OptionalGroup = Exclude<(typeof FIELD_GROUPS)[keyof Scenario], 'setup'>;

/** The groups that describe one particular run, and that a changed run would contradict. */
export const STORY_GROUPS = ['narration', 'expectations', 'challenge'] as const;

/** The groups that have no effect on a run's events. */
export const ANNOTATION_GROUPS = [...STORY_GROUPS, 'title', 'origin', 'layout'] as const;

/**
 * Returns a scenario without some groups of fields. Without `actions`, the script is empty and rules are off from
 * the start. The other fields keep their order, on which the checksums of links depend.
 */
export const omitFields = (scenario: Scenario, ...groups: readonly OptionalGroup[]): Scenario =>
  // The compiler cannot see that every required field remains.
  Object.fromEntries(
    Object.entries(scenario).flatMap(([name, value]) => {
      if (groups.every((group) => group !== FIELD_GROUPS[name as keyof Scenario]))
        return [[name, value]];
      return name === 'script' ? [[name, []]] : [];
    }),
  ) as unknown as Scenario;
