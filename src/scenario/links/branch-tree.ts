import * as v from 'valibot';
import type { NodeId } from '../../sim/data/identifiers.ts';
import type { Micros } from '../../sim/data/time.ts';
import type { ScriptEntry } from '../../sim/scenario/intervention.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { parseScenario } from '../schema/schema.ts';
import { CURRENT_VERSION, upgrade } from '../schema/versions.ts';
import { hasControl, uncapitalised } from '../wording.ts';
import { MAXIMUM_BRANCH_NAME, MAXIMUM_BRANCHES } from './branch-limits.ts';

/** Marks a temporary branch that one node could not tell from its parent. */
export interface IndistinguishableRunOrigin {
  readonly observer: NodeId;
  /** The moment at which the user left the parent. */
  readonly atMicros: Micros;
  readonly eventCount: number | null;
  /** The branch's own fingerprint at that time, which any action in it changes. */
  readonly fingerprint: string;
  /** What is true only in this branch: `n1 is only cut off`. Links of release 1.6 lack it. */
  readonly claim?: string;
  /** The links that were cut in the parent, by which the stage keeps the servers where they stood. */
  readonly cuts?: readonly string[];
  /** The link of the pair that the user left, if the parent was one of its clusters. */
  readonly pairHash?: string;
}

/** A branch of a run as stored in a link. */
export interface SharedBranch {
  readonly name: string;
  /** The index of the parent branch; null for a root. */
  readonly parent: number | null;
  /** The time at which it forked from its parent. */
  readonly forkMicros: Micros;
  readonly scenario: Scenario;
  /** Entries of the script that are switched off. */
  readonly off: readonly ScriptEntry[];
  readonly twin?: IndistinguishableRunOrigin;
}

/** Branches, parents first, and the index of the current one. */
export interface SharedTree {
  readonly branches: readonly SharedBranch[];
  readonly current: number;
}

const place = v.pipe(v.number(), v.integer(), v.minValue(0), v.maxValue(MAXIMUM_BRANCHES - 1));

const count = v.pipe(v.number(), v.integer(), v.minValue(0));

const indistinguishableRunSchema = v.strictObject({
  observer: v.pipe(v.string(), v.regex(/^[nc]\d{1,4}$/)),
  atMicros: count,
  eventCount: v.nullable(count),
  fingerprint: v.string(),
  claim: v.exactOptional(v.string()),
  cuts: v.exactOptional(v.array(v.string())),
  pairHash: v.exactOptional(v.pipe(v.string(), v.startsWith('#/'))),
});

const treeSchema = v.strictObject({
  current: place,
  branches: v.pipe(
    v.array(
      v.strictObject({
        name: v.pipe(
          v.string(),
          v.minLength(1),
          v.maxLength(MAXIMUM_BRANCH_NAME),
          v.check((name) => !hasControl(name)),
        ),
        /** Absent for a root branch. */
        parent: v.exactOptional(place),
        forkMicros: v.exactOptional(count),
        scenario: v.unknown(),
        off: v.exactOptional(v.array(v.unknown())),
        twin: v.exactOptional(indistinguishableRunSchema),
      }),
    ),
    v.minLength(1),
    v.maxLength(MAXIMUM_BRANCHES),
  ),
});

/** A validated tree or an error message. */
export type ParsedTree =
  | { readonly kind: 'tree'; readonly tree: SharedTree }
  | { readonly kind: 'problem'; readonly sentence: string };

const problem = (sentence: string): ParsedTree => ({ kind: 'problem', sentence });

/** Validates a branch tree of a format version. All branches use one protocol, and parents come first. */
export const parseTree = (value: unknown, version: number = CURRENT_VERSION): ParsedTree => {
  const read = v.safeParse(treeSchema, value, { abortEarly: true });
  if (!read.success) return problem('It does not contain a valid branch tree.');
  const branches: SharedBranch[] = [];
  for (const { name, parent = null, forkMicros = 0, scenario: json, off = [], twin } of read.output
    .branches) {
    const parsed = parseScenario(upgrade(json, version));
    if (parsed.kind === 'problem') {
      return problem(`In the branch “${name}”, ${uncapitalised(parsed.report.sentence)}`);
    }
    const { scenario } = parsed;
    // Disabled entries have the form of a script, so the same schema validates them.
    const switchedOff = parseScenario(upgrade({ ...scenario, script: off }, version));
    if (switchedOff.kind === 'problem') {
      return problem(`In the branch “${name}”, switched off: ${switchedOff.report.sentence}`);
    }
    if (parent !== null && parent >= branches.length) {
      return problem(`The branch “${name}” is listed before its parent.`);
    }
    if (scenario.protocol !== (branches[0]?.scenario ?? scenario).protocol) {
      return problem('Its branches use different protocols.');
    }
    if (forkMicros > scenario.untilMicros) {
      return problem(`The branch “${name}” begins after its own end.`);
    }
    branches.push({
      name,
      parent,
      forkMicros,
      scenario,
      off: switchedOff.scenario.script,
      ...(twin && { twin }),
    });
  }
  return read.output.current < branches.length
    ? { kind: 'tree', tree: { branches, current: read.output.current } }
    : problem('Its selected branch does not exist.');
};

/** Converts a tree to the plain data that `parseTree` reads. */
export const plainTree = ({ branches, current }: SharedTree): object => ({
  current,
  branches: branches.map(({ name, parent, forkMicros, scenario, off, twin }) => ({
    name,
    ...(parent === null ? {} : { parent }),
    ...(forkMicros === 0 ? {} : { forkMicros }),
    scenario,
    ...(off.length === 0 ? {} : { off }),
    ...(twin && { twin }),
  })),
});
