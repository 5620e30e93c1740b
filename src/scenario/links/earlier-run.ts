import * as v from 'valibot';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { restoreEngine, withCurrentEngine, withEngineRevision } from '../engine-revision.ts';
import { findUnsafeValue } from '../schema/plain.ts';
import { parseScenario } from '../schema/schema.ts';
import { applyDifference, differenceBetween, parseDifference } from './difference.ts';
import { MAXIMUM_LINK_CHARACTERS } from './link.ts';
import { packText } from './pack-text.ts';
import { unpackText } from './payload.ts';

/** The run before a change of setup, and sentences about the actions that did not carry over. */
interface EarlierRun {
  readonly before: Scenario;
  readonly gaps: readonly string[];
}

const contentSchema = v.pipe(
  v.string(),
  v.parseJson(),
  v.check((json) => findUnsafeValue(json) === null),
  v.tupleWithRest([v.unknown()], v.string()),
);

/** Adds the parameter `before` to the hash of `scenario`, unless the link would get too long. */
export const withEarlierRun = (
  hash: string,
  scenario: Scenario,
  { before, gaps }: EarlierRun,
): string => {
  const [base, earlier] = [
    parseScenario(withCurrentEngine(scenario)),
    parseScenario(withEngineRevision(before)),
  ];
  if (base.kind === 'problem' || earlier.kind === 'problem') return hash;
  const content = [differenceBetween(base.scenario, earlier.scenario), ...gaps];
  const whole = `${hash}&before=${packText(JSON.stringify(content))}`;
  return whole.length <= MAXIMUM_LINK_CHARACTERS ? whole : hash;
};

/** Reads the value of a link's `before`. Returns null if it is damaged or belongs to another scenario. */
export const readEarlierRun = (packed: string, scenario: Scenario): EarlierRun | null => {
  const unpacked = unpackText(packed);
  const content = v.safeParse(contentSchema, unpacked.kind === 'text' ? unpacked.text : null);
  const base = parseScenario(withCurrentEngine(scenario));
  if (!content.success || base.kind === 'problem') return null;
  const [changes, ...gaps] = content.output;
  const difference = parseDifference(changes);
  const earlier = difference && applyDifference(base.scenario, difference);
  return earlier?.kind === 'scenario' && earlier.scenario.protocol === scenario.protocol
    ? { before: restoreEngine(earlier.scenario), gaps }
    : null;
};
