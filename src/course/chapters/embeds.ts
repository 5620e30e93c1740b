import {
  coreOf,
  findLine,
  type Listing,
  linesOf,
  partsOf,
  variantOf,
} from '../../kit/algorithm/listing.ts';
import { loadListing } from '../../kit/algorithm/parse.ts';
import { loadProtocol } from '../../protocols/index.ts';
import { fileProblemText, readScenarioFile } from '../../scenario/files/read-file.ts';
import { decodeLink } from '../../scenario/links/link.ts';
import { resolveLink } from '../../scenario/links/resolve-link.ts';
import { counterexampleOf } from '../../scenario/stories/counterexample.ts';
import { withAwaitedActionsUntil } from '../../scenario/stories/pending-stops.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { unknownName } from '../../story/names.ts';
import { CourseError } from '../course.ts';
import { itemLink } from '../course-text.ts';
import type { AlgorithmPart, FigurePart } from './chapter.ts';

/** A figure's scenario, and the same with every awaited action performed, as the figure plays it. */
export interface FigureRun {
  readonly protocol: Protocol;
  readonly scenario: Scenario;
  readonly played: Scenario;
  /** The error if its link names an unknown system or experiment. A stored figure then shows plain free play. */
  readonly unknownSetup?: string;
}

/** Loads a protocol. Throws a `CourseError` if there is none with this ID. */
export const requireProtocol = async (id: string): Promise<Protocol> => {
  const protocol = await loadProtocol(id);
  if (protocol === null) throw new CourseError(`There is no protocol "${id}".`);
  return protocol;
};

const readSource = async (source: FigurePart['source']): Promise<Omit<FigureRun, 'played'>> => {
  if (source.kind === 'story') {
    const read = await readScenarioFile(source.text, loadProtocol);
    if (read.kind === 'problem')
      throw new CourseError(`In the story: ${fileProblemText(read.problem)}`);
    return read;
  }
  if (source.kind === 'rule') {
    const protocol = await requireProtocol(source.rule.split('/')[0] ?? '');
    const story = protocol.ruleScenarios?.().find(({ rule }) => rule === source.rule);
    if (story === undefined)
      throw new CourseError(
        unknownName(
          'rule',
          source.rule,
          protocol.rules.map(({ id }) => id),
        ),
      );
    return { protocol, scenario: counterexampleOf(protocol, story) };
  }
  const link = itemLink(source.link);
  if (link.startsWith('#/pair/'))
    throw new CourseError('A figure shows one run, not a pair. Name a story, or link to one run.');
  const resolved = await resolveLink(decodeLink(link), loadProtocol);
  if (resolved.kind === 'scenario') {
    if (!/[?&](?:system|try)=/i.test(link)) return resolved;
    const { loadExperimentOrRealSystemSetup } = await import('../../narration/setup.ts');
    const named = await loadExperimentOrRealSystemSetup(resolved.protocol, link);
    if (typeof named === 'string') return { ...resolved, unknownSetup: named };
    return { ...resolved, scenario: (named ?? resolved).scenario };
  }
  throw new CourseError(
    resolved.kind === 'problem' ? resolved.problem.sentence : 'This link names no story.',
  );
};

/** Loads a figure's scenario. Throws a `CourseError`. */
export const loadFigureRun = async ({
  engineRevision,
  source,
}: Pick<FigurePart, 'engineRevision' | 'source'>): Promise<FigureRun> => {
  const { protocol, scenario: read, unknownSetup } = await readSource(source);
  const scenario = engineRevision === undefined ? read : { engineRevision, ...read };
  const awaits = scenario.captions?.some((caption) => caption.awaits !== undefined);
  const played = awaits
    ? withAwaitedActionsUntil(protocol, scenario, scenario.untilMicros)
    : scenario;
  return { protocol, scenario, played, ...(unknownSetup && { unknownSetup }) };
};

/** Loads the blocks that an algorithm part names, in the order of the listing and without the folded parts that it does not name. Throws a `CourseError`. */
export const loadBlocks = async ({
  lines,
  parameters,
  protocol: id,
}: AlgorithmPart): Promise<Listing> => {
  const protocol = await requireProtocol(id);
  const listing = await loadListing(protocol);
  if (listing === null) throw new CourseError(`${protocol.title} has no pseudocode.`);
  const defaults = Object.fromEntries(protocol.parameters.map((each) => [each.name, each.default]));
  const unknown = Object.keys(parameters).find((name) => !Object.hasOwn(defaults, name));
  if (unknown !== undefined)
    throw new CourseError(unknownName('parameter', unknown, Object.keys(defaults)));
  const variant = variantOf(listing, { ...defaults, ...parameters });
  const missing = lines.find((line) => findLine(variant, line) === undefined);
  if (missing !== undefined)
    throw new CourseError(
      unknownName(
        'block',
        missing,
        variant.map(({ heading }) => heading.id),
      ),
    );
  const named = lines.flatMap((line) => findLine(variant, line) ?? []);
  if (named.length === 0) return variant;
  const blocks = variant.filter((block) => linesOf([block]).some((line) => named.includes(line)));
  return coreOf(blocks, partsOf(named));
};
