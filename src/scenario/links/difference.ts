import * as v from 'valibot';
import { ANNOTATION_GROUPS, omitFields } from '../../sim/scenario/fields.ts';
import { withoutOrigin, withoutStoryId } from '../../sim/scenario/origin.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { sameData } from '../schema/same-data.ts';
import { type ParsedScenario, parseScenario, scenarioKeys } from '../schema/schema.ts';
import { textChecksum } from './payload.ts';

/** Returns a checksum of a scenario's inputs, excluding its annotations and the engine's revision, which opening a link can add. */
const runChecksum = (scenario: Scenario): string =>
  textChecksum(JSON.stringify(omitFields(scenario, ...ANNOTATION_GROUPS, 'engine')));

const count = v.pipe(v.number(), v.integer(), v.minValue(0));

const differenceSchema = v.strictObject({
  /** The checksum of the base scenario, so that the difference is never applied to another. */
  of: v.string(),
  /** The changed keys and their new values, excluding the script. */
  set: v.exactOptional(v.record(v.string(), v.unknown())),
  /** The removed keys. */
  unset: v.exactOptional(v.array(v.string())),
  /** Replaces a range of script entries. */
  script: v.exactOptional(v.strictTuple([count, count, v.array(v.unknown())])),
});

/** The changes to a library scenario. Its values are not yet validated. */
export type LibraryScenarioChanges = v.InferOutput<typeof differenceSchema>;

/** Validates the shape of a difference; null if it is invalid. */
export const parseDifference = (value: unknown): LibraryScenarioChanges | null => {
  const result = v.safeParse(differenceSchema, value, { abortEarly: true });
  return result.success ? result.output : null;
};

/** Returns the length of the lists' common prefix. */
const commonStart = (one: readonly unknown[], other: readonly unknown[]): number => {
  const end = one.findIndex(
    (element, position) => position >= other.length || !sameData(element, other[position]),
  );
  return end === -1 ? one.length : end;
};

/** Computes the changes from `base` to `scenario`. Both must come from `parseScenario`. */
export const differenceBetween = (base: Scenario, scenario: Scenario): LibraryScenarioChanges => {
  const set: Record<string, unknown> = {};
  const unset: string[] = [];
  const inherited = scenario.title === base.title ? base : withoutOrigin(base);
  for (const key of scenarioKeys) {
    if (key === 'script' || sameData(inherited[key], scenario[key])) continue;
    if (scenario[key] === undefined) unset.push(key);
    else set[key] = scenario[key];
  }
  const start = commonStart(base.script, scenario.script);
  const baseRest = base.script.slice(start);
  const rest = scenario.script.slice(start);
  const kept = commonStart(baseRest.toReversed(), rest.toReversed());
  const removed = baseRest.length - kept;
  const added = rest.slice(0, rest.length - kept);
  return {
    of: runChecksum(base),
    ...(Object.keys(set).length > 0 ? { set } : {}),
    ...(unset.length > 0 ? { unset } : {}),
    ...(removed + added.length > 0 ? { script: [start, removed, added] } : {}),
  };
};

/**
 * Applies a difference to `base`, which must come from `parseScenario`. Returns `other-base` if its
 * checksum matches neither the base nor one of the version 1 checksums in `formerly`.
 */
export const applyDifference = (
  base: Scenario,
  difference: LibraryScenarioChanges,
  formerly: readonly string[] = [],
): ParsedScenario | { readonly kind: 'other-base' } => {
  const { of } = difference;
  const isOfThisRun =
    of === runChecksum(base) ||
    of === textChecksum(JSON.stringify(withoutStoryId(base))) ||
    formerly.includes(of);
  if (!isOfThisRun) return { kind: 'other-base' };
  // In an earlier release, another title replaced the identity of a story or of free play too.
  const isRetitled = difference.set?.['title'] !== undefined || difference.unset?.includes('title');
  const changed: Record<string, unknown> = {
    ...(isRetitled ? withoutOrigin(base) : base),
    ...difference.set,
  };
  for (const key of difference.unset ?? []) delete changed[key];
  if (difference.script !== undefined) {
    const [start, removed, added] = difference.script;
    changed['script'] = [
      ...base.script.slice(0, start),
      ...added,
      ...base.script.slice(start + removed),
    ];
  }
  return parseScenario(changed);
};
