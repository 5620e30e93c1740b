import { scenariosOf } from '../../protocols/free-play.ts';
import { customProtocolHint } from '../../protocols/registry.ts';
import type { LibraryScenario } from '../../sim/protocol/parts/teaching.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import { InvariantError } from '../../sim/scenario/errors.ts';
import { namedIn } from '../../sim/scenario/intervention.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { isSelector } from '../../sim/scenario/selector.ts';
import { ENGINE_REVISION, restoreEngine } from '../engine-revision.ts';
import { PREPARED_PAIRS } from '../prepared-pairs.ts';
import { reproductionOf } from '../revisions.ts';
import { parseScenario } from '../schema/schema.ts';
import { identifyStory } from '../stories/story-titles.ts';
import { quoted, uncapitalised } from '../wording.ts';
import type { SharedTree } from './branch-tree.ts';
import { applyDifference, type LibraryScenarioChanges } from './difference.ts';
import type { DecodedLink, LinkPosition } from './link.ts';
import { type LinkFailure, libraryChanged, linkFailure } from './link-problem.ts';

/** A link with its protocol and scenario loaded. */
export type ResolvedLink =
  | { readonly kind: 'empty' }
  | {
      readonly kind: 'scenario';
      readonly protocol: Protocol;
      readonly scenario: Scenario;
      /** The library scenario that the link names or modifies; null if there is none. */
      readonly library: LibraryScenario | null;
      /** All branches, if the link has several. `scenario` is then the current branch's. */
      readonly tree: SharedTree | null;
      readonly position: LinkPosition;
    }
  | LinkFailure;

/** Returns the scenario of a tree's current branch. */
const currentScenario = ({ branches, current }: SharedTree): Scenario => {
  const branch = branches[current];
  if (branch === undefined) throw new InvariantError('The selected branch is not in the tree.');
  return branch.scenario;
};

/** Applies a difference that names a story by an earlier checksum, or a version whose run has changed since a release. */
const applyToRetired = async (
  address: string,
  present: Scenario,
  difference: LibraryScenarioChanges,
): Promise<ReturnType<typeof applyDifference>> => {
  const { formerBases, retiredStories } = await import('./retired-stories.ts');
  const formerly = formerBases[address] ?? [];
  if (formerly.includes(difference.of)) return applyDifference(present, difference, formerly);
  for (const { scenario, checksums } of retiredStories[address] ?? []) {
    const base = parseScenario(scenario);
    if (base.kind === 'scenario' && checksums.includes(difference.of))
      return applyDifference(base.scenario, difference, checksums);
  }
  return { kind: 'other-base' };
};

const scenarioOf = async (
  link: Extract<DecodedLink, { readonly kind: 'library' | 'scenario' | 'tree' }>,
  protocol: Protocol,
): Promise<
  | {
      readonly kind: 'found';
      readonly scenario: Scenario;
      readonly library: LibraryScenario | null;
    }
  | LinkFailure
> => {
  if (link.kind === 'scenario') return { kind: 'found', scenario: link.scenario, library: null };
  if (link.kind === 'tree') {
    return { kind: 'found', scenario: currentScenario(link.tree), library: null };
  }
  const { scenarioId } = link;
  const library =
    scenarioId === null
      ? protocol.scenarios[0]
      : scenariosOf(protocol).find((entry) => entry.id === scenarioId);
  if (library === undefined) {
    return linkFailure(
      'unknown-scenario',
      scenarioId === null
        ? `The library has no story for ${protocol.title}.`
        : `The library has no story called ${quoted(scenarioId)} for ${protocol.title}.`,
    );
  }
  if (link.difference === null) return { kind: 'found', scenario: library.scenario, library };
  const base = parseScenario(library.scenario);
  const address = `${link.protocol}/${link.scenarioId}`;
  if (base.kind === 'problem') return libraryChanged(link.protocol, library.id);
  const current = applyDifference(base.scenario, link.difference);
  const changed =
    current.kind === 'other-base'
      ? await applyToRetired(address, base.scenario, link.difference)
      : current;
  if (changed.kind === 'other-base') return libraryChanged(link.protocol, library.id);
  return changed.kind === 'problem'
    ? linkFailure(
        'invalid',
        `This link cannot be opened: ${uncapitalised(changed.report.sentence)}`,
      )
    : {
        kind: 'found',
        scenario: restoreEngine(changed.scenario, link.engineRevision ?? ENGINE_REVISION),
        library,
      };
};

/** Restores an outdated revision's behaviour, or else records it where the engine may have to skip steps. */
const markIfOutdated = (given: Scenario, revision: number, protocol: Protocol): Scenario => {
  const { former, isExact } = reproductionOf(protocol, given, revision);
  const scenario = former ? { ...given, parameters: { ...former, ...given.parameters } } : given;
  if (isExact) return scenario;
  const dependsOnRun = scenario.script.some(
    ({ intervention }) =>
      'message' in intervention ||
      'timer' in intervention ||
      namedIn(intervention).some(isSelector),
  );
  return dependsOnRun && revision < (protocol.revision ?? 1) ? { revision, ...scenario } : scenario;
};

const protocolOf = (
  link: Extract<DecodedLink, { readonly kind: 'library' | 'scenario' | 'tree' }>,
): string => {
  switch (link.kind) {
    case 'library':
      return link.protocol;
    case 'scenario':
      return link.scenario.protocol;
    case 'tree':
      return currentScenario(link.tree).protocol;
  }
};

/**
 * Loads the protocol and scenario of a decoded link. The position defaults to the story's opening time
 * and is clamped to the end of the run.
 */
export const resolveLink = async (
  link: DecodedLink,
  loadProtocol: (id: string) => Promise<Protocol | null>,
): Promise<ResolvedLink> => {
  if (link.kind === 'empty' || link.kind === 'problem') return link;
  const id = protocolOf(link);
  let protocol: Protocol | null;
  try {
    protocol = await loadProtocol(id);
  } catch (error) {
    return linkFailure(
      'protocol-unavailable',
      `The protocol ${quoted(id)} could not be loaded: check the connection and reload the page.`,
      String(error),
    );
  }
  if (protocol === null && id === 'pair' && link.kind === 'library')
    return linkFailure(
      'unknown-scenario',
      `There is no prepared pair called ${quoted(link.scenarioId ?? '')}. Choose one of ${PREPARED_PAIRS.map((pair) => pair.id).join(', ')}.`,
    );
  if (protocol === null) {
    return linkFailure(
      'unknown-protocol',
      `This version of Quorate has no protocol called ${quoted(id)}. ${customProtocolHint(id)}`,
    );
  }
  const found = await scenarioOf(link, protocol);
  if (found.kind === 'problem') return found;
  const { library } = found;
  const mark = (each: Scenario): Scenario =>
    each === library?.scenario
      ? each
      : markIfOutdated(identifyStory(protocol.scenarios, each), link.revision ?? 1, protocol);
  const tree =
    link.kind === 'tree'
      ? {
          ...link.tree,
          branches: link.tree.branches.map((branch) => ({
            ...branch,
            scenario: mark(branch.scenario),
          })),
        }
      : null;
  const scenario = tree === null ? mark(found.scenario) : currentScenario(tree);
  const asked = link.position ?? { atMicros: library?.opensAtMicros ?? 0, eventCount: null };
  const position =
    asked.atMicros > scenario.untilMicros
      ? { atMicros: scenario.untilMicros, eventCount: null }
      : asked;
  return { kind: 'scenario', protocol, scenario, library, tree, position };
};
