import { customProtocolHint } from '../../protocols/registry.ts';
import { formerEngineNotice } from '../../scenario/engine-notices.ts';
import { restoreEngine } from '../../scenario/engine-revision.ts';
import { fileProblemText, readScenarioFile } from '../../scenario/files/read-file.ts';
import { parseScenario } from '../../scenario/schema/schema.ts';
import { draw, randomInRange, streamKey } from '../../sim/data/random.ts';
import type {
  Factor,
  FactorLevel,
  Json,
  RandomMoment,
  StoryBase,
  Sweep,
} from '../../sim/protocol/sweep.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import type { StoryNotice } from '../../story/story.ts';
import { checkSimulatedWork, checkSweepSize } from '../jobs/limits.ts';
import { setUpColumn, storyOf } from '../runs/setup.ts';
import { defaultWorkload } from '../runs/workload.ts';
import type { OptionalProtocolLoader } from '../table/compared-protocol.ts';

/** One combination of levels, with the base scenario of its trials. */
export interface SweepPoint {
  readonly levels: readonly FactorLevel[];
  readonly scenario: Scenario;
}

const isStoryBase = (source: Sweep['scenario']): source is StoryBase =>
  typeof source === 'object' && 'story' in source;

/**
 * Replaces the part of a value at a path. Throws an Error that names the path if it does not exist.
 */
const withPart = (whole: Json, path: readonly string[], part: Json): Json => {
  const [key, ...rest] = path;
  if (key === undefined) return part;
  if (Array.isArray(whole)) {
    const place = Number(key);
    if (!(place in whole)) throw new Error(`There is nothing at ${key}.`);
    return whole.map((each: Json, index) => (index === place ? withPart(each, rest, part) : each));
  }
  const record = typeof whole === 'object' && whole !== null ? whole : {};
  const before = Object.entries(record).find(([name]) => name === key)?.[1];
  return Object.fromEntries([
    ...Object.entries(record).filter(([name]) => name !== key),
    [key, withPart(before, rest, part)],
  ]);
};

const withParts = (whole: Json, parts: readonly (readonly [string, Json])[]): Json =>
  parts.reduce<Json>((changed, [path, part]) => withPart(changed, path.split('.'), part), whole);

const combinationsOf = (factors: readonly Factor[]): readonly (readonly FactorLevel[])[] =>
  factors.reduce<readonly (readonly FactorLevel[])[]>(
    (combined, { levels }) =>
      combined.flatMap((before) => levels.map((level) => [...before, level])),
    [[]],
  );

/** An invalid or oversized sweep. The message is meant for the user. */
export class SweepError extends Error {
  override readonly name = 'SweepError';
}

const sourceText = async (
  source: string | Readonly<Record<string, Json>>,
  loadProtocol: OptionalProtocolLoader,
): Promise<string | Scenario> => {
  if (typeof source !== 'string') return JSON.stringify(source);
  const [, protocolId = '', scenarioId = ''] = /^([a-z0-9-]+)\/([a-z0-9-]+)$/.exec(source) ?? [];
  if (protocolId === '') return source;
  const protocol = await loadProtocol(protocolId);
  const found = protocol?.scenarios.find(({ id }) => id === scenarioId);
  if (found === undefined) throw new SweepError(`The library has no scenario ${source}.`);
  return found.scenario;
};

/** Returns the notices of the story or JSON inside a sweep's file, unless the sweep states the engine's revision. */
export const listSourceNotices = async (
  { engineRevision, scenario: source }: Sweep,
  loadProtocol: OptionalProtocolLoader,
): Promise<readonly StoryNotice[]> => {
  if (engineRevision !== undefined || isStoryBase(source)) return [];
  const text = typeof source === 'string' ? source : JSON.stringify(source);
  const read = await readScenarioFile(text, loadProtocol);
  return read.kind === 'scenario' ? (read.notices ?? []) : [];
};

const scenarioOf = async (
  source: Sweep['scenario'],
  parts: Map<string, Json>,
  loadProtocol: OptionalProtocolLoader,
): Promise<Scenario> => {
  if (!isStoryBase(source)) {
    const text = await sourceText(source, loadProtocol);
    if (typeof text !== 'string') return text;
    const read = await readScenarioFile(text, loadProtocol);
    if (read.kind === 'scenario') return read.scenario;
    throw new SweepError(fileProblemText(read.problem));
  }
  const take = (name: 'protocol' | 'servers', usual: Json): Json => {
    const given = parts.get(name) ?? usual;
    parts.delete(name);
    return given;
  };
  const id = String(take('protocol', source.protocol));
  const staging = {
    story: source.story,
    servers: Number(take('servers', source.servers ?? 5)),
    workload: defaultWorkload,
  };
  const protocol = await loadProtocol(id);
  const story = storyOf(staging, protocol ?? undefined);
  if (protocol === null)
    throw new SweepError(`There is no protocol ${id}. ${customProtocolHint(id)}`);
  if (story === null) throw new SweepError(`There is no story ${source.story}.`);
  return (await setUpColumn(staging, { protocol: id }, loadProtocol)).scenario;
};

/**
 * Builds the scenario of every combination of levels. Throws a SweepError if one is invalid or a
 * limit is exceeded.
 */
export const expandCombinations = async (
  { engineRevision, scenario: source, trials, vary }: Sweep,
  loadProtocol: OptionalProtocolLoader,
): Promise<readonly SweepPoint[]> => {
  const tooLarge = checkSweepSize({ trials, vary });
  if (tooLarge !== null) throw new SweepError(tooLarge);
  const points: SweepPoint[] = [];
  // Reading a file can simulate it, to choose its revisions.
  const fixed = isStoryBase(source) ? null : await scenarioOf(source, new Map(), loadProtocol);
  for (const levels of combinationsOf(vary)) {
    const parts = new Map(levels.flatMap(({ set }) => Object.entries(set)));
    const base = fixed ?? (await scenarioOf(source, parts, loadProtocol));
    const changed = parseScenario(withParts(base, [...parts]));
    if (changed.kind === 'problem') {
      const at = levels.map(({ label }) => label).join(', ');
      throw new SweepError(`With ${at} the scenario cannot be read: ${changed.report.sentence}`);
    }
    const { scenario } = changed;
    points.push({
      levels,
      scenario: engineRevision ? restoreEngine(scenario, engineRevision) : scenario,
    });
  }
  const tooLong = checkSimulatedWork(
    points.map(({ scenario }) => scenario),
    trials,
  );
  if (tooLong !== null) throw new SweepError(tooLong);
  return points;
};

/** Returns a notice if an earlier revision of the engine runs some of a sweep's trials. */
export const listEngineNotices = async (
  sweep: Sweep,
  loadProtocol: OptionalProtocolLoader,
): Promise<readonly string[]> => {
  // An invalid sweep still opens, and reports its error when it runs.
  const points = await expandCombinations(sweep, loadProtocol).catch(() => []);
  const former = points.find(({ scenario }) => scenario.engineRevision !== undefined);
  return former ? [formerEngineNotice(former.scenario)] : [];
};

/** Returns one trial's scenario, with its seed and its randomly drawn times. */
export const trialScenario = (
  scenario: Scenario,
  random: readonly RandomMoment[],
  seed: number,
): Scenario => {
  const key = streamKey(seed, 'moments of a sweep');
  const parts = random.map(
    ({ betweenMicros, path }, place) =>
      [path, randomInRange(draw(key, place), betweenMicros)] as const,
  );
  // Only times are replaced, and only by other times.
  return { ...(withParts(scenario, parts) as Scenario), seed };
};
