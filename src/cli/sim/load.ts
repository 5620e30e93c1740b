import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { scenariosOf } from '../../protocols/free-play.ts';
import { loadProtocol, protocols } from '../../protocols/index.ts';
import { findStampedId } from '../../protocols/stamp.ts';
import { crossingNotices } from '../../scenario/crossing-notices.ts';
import { decodeText, EncodingError } from '../../scenario/files/decode-text.ts';
import { detectFileKind } from '../../scenario/files/file-kind.ts';
import {
  fileProblemText,
  lineText,
  readRunnableFile,
  type StoryDetails,
  unknownProtocolText,
} from '../../scenario/files/read-file.ts';
import { encodeLink } from '../../scenario/links/encode-link.ts';
import { decodeLink, type LinkPosition } from '../../scenario/links/link.ts';
import { linkNotices } from '../../scenario/links/link-notices.ts';
import { normalizeLink } from '../../scenario/links/link-text.ts';
import { resolveLink } from '../../scenario/links/resolve-link.ts';
import {
  findNamedSecondCluster,
  withoutSecondCluster,
} from '../../scenario/links/second-cluster-link.ts';
import { hasSecondCluster, readView, type View } from '../../scenario/links/view.ts';
import { findPreparedPair } from '../../scenario/prepared-pairs.ts';
import type { RealSystem } from '../../scenario/real-systems.ts';
import type { ScenarioPath } from '../../scenario/schema/report.ts';
import { timeoutNotices } from '../../scenario/timeout-notices.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import { InvariantError } from '../../sim/scenario/errors.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { findName, unknownName } from '../../story/names.ts';
import { findProtocolId } from '../../story/protocol-names.ts';
import { cleanText } from '../../text/clean-text.ts';
import { packageRoot } from '../package-info.ts';
import { isFile } from '../read-input.ts';

/** A scenario with its protocol, or an error message. */
export type LoadedScenario =
  | {
      readonly kind: 'scenario';
      readonly protocol: Protocol;
      readonly scenario: Scenario;
      readonly details?: StoryDetails | null;
      /** The real system that a story file names. */
      readonly system?: RealSystem;
      /** For a link, its view, and its moment if it names a tab or a time after the start. */
      readonly saved?: Partial<LinkPosition> & { readonly view: View };
      /** For a file, returns the line number of a part of the scenario. */
      readonly lineOf?: (path: ScenarioPath) => number;
    }
  | { readonly kind: 'problem'; readonly sentence: string };

const problem = (sentence: string): LoadedScenario => ({ kind: 'problem', sentence });

type Warn = (text: string) => void;

const LIBRARY_NAME = /^\/?([a-z0-9-]+)(?:\/([a-z0-9-]+))?\/?$/i;

const loadNamed = async (protocolId: string, storyName: string): Promise<LoadedScenario> => {
  const protocol = await loadProtocol(protocolId);
  if (protocol === null)
    return problem(
      `There is no file ${protocolId}/${storyName}. ${unknownProtocolText(protocolId)}`,
    );
  try {
    return findStory(protocol, storyName);
  } catch (error) {
    // Stories are parsed on first use.
    if (!(error instanceof InvariantError)) throw error;
    return problem(`In the stories of ${protocolId}: ${error.message}`);
  }
};

const findStory = (protocol: Protocol, storyName: string): LoadedScenario => {
  const protocolId = protocol.id;
  const scenarios = scenariosOf(protocol);
  const known = scenarios.map(({ id }) => `${protocolId}/${id}`);
  const found = scenarios[known.indexOf(findName(storyName, known) ?? '')];
  if (found !== undefined) return { kind: 'scenario', protocol, scenario: found.scenario };
  return problem(
    storyName === ''
      ? `${protocolId} is a protocol. Name one of its scenarios: ${known.join(', ')}.`
      : unknownName('scenario', `${protocolId}/${storyName}`, known),
  );
};

/** Loads the first cluster of a pair, and says how to run the second. */
const loadFirstCluster = async (hash: string, warn: Warn): Promise<LoadedScenario> => {
  const { loadPair, nameClusters } = await import('../../narration/pairs.ts');
  const pair = await loadPair(hash, loadProtocol);
  if (pair.kind === 'problem') {
    if (findPreparedPair(hash)) return problem(pair.problem.sentence);
    warn('This link is a pair that cannot be opened whole. Only its first cluster is used.\n');
    return loadLink(withoutSecondCluster(hash), warn);
  }
  const { secondCluster, position, protocol, scenario } = pair;
  const [first, second] = nameClusters(pair, secondCluster);
  const other = encodeLink(
    {
      scenario: secondCluster.scenario,
      revision: secondCluster.protocol.revision,
      atMicros: position.atMicros,
      eventCount: null,
    },
    [],
  );
  warn(`This is a pair of clusters, and only the first (${first.title}) is run.\n`);
  if (other.kind === 'link') warn(`To run the second (${second.title}), use '${other.hash}'\n`);
  return findPreparedPair(hash) || findNamedSecondCluster(hash)
    ? { kind: 'scenario', protocol, scenario }
    : loadLink(withoutSecondCluster(hash), warn);
};

/** Loads a link's code into the sandbox, and never into this process. A mistake in it is refused as in a `--protocol` file. */
const findCodeProblem = async (hash: string): Promise<string | null> => {
  const id = findStampedId(hash);
  if (id === undefined) return null;
  const failure = await (await import('../../sandbox/protocol/register.ts')).loadLinkedCode(hash);
  if (failure !== null) return failure.problem.sentence;
  const mistakes = ((await loadProtocol(id))?.mistakes ?? []).map(
    ({ location, message }) =>
      `This link’s code has a mistake${location ? ` at line ${location.line}` : ''}. ${message}`,
  );
  return mistakes.length === 0 ? null : mistakes.join('\n');
};

const loadLink = async (link: string, warn: Warn): Promise<LoadedScenario> => {
  const page = /^#\/(compare|sweep|experiment)s?(?:[/?]|$)/.exec(normalizeLink(link))?.[1];
  if (page !== undefined) {
    return problem(
      `This link opens ${page === 'compare' ? 'a comparison' : 'a sweep'}, not a single run. Open it in the browser, or see the "${page}" command.`,
    );
  }
  const hash = normalizeLink(link);
  const codeProblem = await findCodeProblem(hash);
  if (codeProblem !== null) return problem(codeProblem);
  if (hasSecondCluster(hash) || findPreparedPair(hash)) return loadFirstCluster(hash, warn);
  const view = readView(hash);
  const decoded = decodeLink(link);
  const hasTime = 'position' in decoded && (decoded.position?.atMicros ?? 0) > 0;
  const resolved = await resolveLink(decoded, loadProtocol);
  switch (resolved.kind) {
    case 'empty':
      return problem('This link names no scenario.');
    case 'problem':
      return problem(resolved.problem.sentence);
    case 'scenario': {
      const { loadExperimentOrRealSystemSetup } = await import('../../narration/setup.ts');
      const named = await loadExperimentOrRealSystemSetup(resolved.protocol, hash);
      if (typeof named === 'string') return problem(named);
      if (named) return { ...resolved, scenario: named.scenario, saved: { view } };
      for (const notice of linkNotices(link, decoded, resolved)) warn(`${notice}\n`);
      for (const notice of [
        ...timeoutNotices(resolved.protocol, resolved.scenario),
        ...crossingNotices(resolved.protocol, resolved.scenario),
      ])
        warn(`${notice}\n`);
      return {
        kind: 'scenario',
        protocol: resolved.protocol,
        scenario: resolved.scenario,
        saved: { view, ...((view.tab || hasTime) && resolved.position) },
      };
    }
  }
};

const loadFile = async (path: string, warn: Warn): Promise<LoadedScenario> => {
  let text: string;
  try {
    text = decodeText(await readFile(path));
  } catch (error) {
    if (error instanceof EncodingError) return problem(`${path}: ${error.message}`);
    const code = error instanceof Error && 'code' in error ? error.code : null;
    if (code === 'ENOENT') return problem(`There is no file ${path}.`);
    if (code === 'EISDIR') return problem(`${path} is a folder, not a scenario file.`);
    return problem(`${path} cannot be read: ${error instanceof Error ? error.message : error}.`);
  }
  if (detectFileKind(text) === 'link') return loadLink(cleanText(text), warn);
  const read = await readRunnableFile(text, loadProtocol);
  if (read.kind === 'problem')
    return problem(fileProblemText(read.problem).replace(/^/gm, () => `${path}: `));
  const errors = read.notices?.filter(({ isError }) => isError) ?? [];
  if (errors.length > 0)
    return problem(errors.map((error) => `${path}: ${lineText(error)}`).join('\n'));
  for (const notice of read.notices ?? []) warn(`${path}: ${lineText(notice)}\n`);
  for (const notice of [
    ...timeoutNotices(read.protocol, read.scenario),
    ...crossingNotices(read.protocol, read.scenario),
  ])
    warn(`${path}: ${notice}\n`);
  return read;
};

/** Returns the path of a protocol's scenario for model checking, which the package ships, or undefined. */
const findModelCheckFile = (protocolId: string): string | undefined => {
  for (const extension of ['story', 'json']) {
    const path = join(packageRoot, 'src/protocols', protocolId, `model-check.${extension}`);
    if (isFile(path)) return path;
  }
  return undefined;
};

/**
 * Loads a library story (`raft/figure-8`), a file or a link, in that order of preference. Notices about
 * a file or link go to `warn`.
 */
export const loadScenario = async (
  input: string,
  warn: Warn = (text) => process.stderr.write(text),
): Promise<LoadedScenario> => {
  const [, protocolName = '', storyName = ''] = LIBRARY_NAME.exec(input) ?? [];
  const protocolId = findProtocolId(protocolName, protocols);
  if (protocolId !== protocolName && isFile(input)) return loadFile(input, warn);
  if (protocolName === 'pair' && protocolId === undefined)
    return loadLink(`#/pair/${storyName}`, warn);
  const example = protocolId && storyName === 'model-check' && findModelCheckFile(protocolId);
  if (example) return loadFile(example, warn);
  if (protocolId !== undefined || storyName !== '')
    return loadNamed(protocolId ?? protocolName, storyName);
  if (/^#|#[/%]|%(?:25)?23|^<?https?:/.test(input)) return loadLink(input, warn);
  const isHash = /^\/?[a-z0-9-]+\/[\w-]+\/\d|^\/?[sb]\/\d|^\/?[a-z0-9-]+\/[a-z0-9-]+\?/i.test(
    input,
  );
  return isHash
    ? loadLink(input.startsWith('/') ? input : `/${input}`, warn)
    : loadFile(input, warn);
};
