import { formatInteger } from '../../kit/presentation/words.ts';
import { revisionOf } from '../../protocols/index.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import type { StoryProblem } from '../../story/story.ts';
import { withEngineRevision } from '../engine-revision.ts';
import { findUnsafeValue } from '../schema/plain.ts';
import type { ScenarioPath } from '../schema/report.ts';
import { parseScenario, scenarioKeys } from '../schema/schema.ts';
import { CURRENT_VERSION, upgrade } from '../schema/versions.ts';
import { shownValue } from '../wording.ts';
import { findJsonError, positionOfPath } from './json.ts';

/** The maximum length of a scenario file. */
export const MAXIMUM_FILE_CHARACTERS = 1_048_576;

/** Why a scenario file cannot be used. */
export interface FileProblem {
  readonly code: 'not-json' | 'not-a-story' | 'too-large' | 'newer-version' | 'invalid';
  /** One sentence with the error's location and its fix. */
  readonly sentence: string;
  /** The position of the syntax or validation error, counted from 1. */
  readonly line?: number;
  readonly column?: number;
  /** For `invalid`: the location of the error. */
  readonly path?: ScenarioPath;
  /** All errors, sorted by line, if more than one can be found. */
  readonly mistakes?: readonly StoryProblem[];
}

/** A file's scenario, or its error. */
export type ParsedFile =
  | { readonly kind: 'scenario'; readonly scenario: Scenario }
  | { readonly kind: 'problem'; readonly problem: FileProblem };

const problem = (details: FileProblem): ParsedFile => ({ kind: 'problem', problem: details });

/** Adds to an error the line and column of its path. */
const placed = (parsed: ParsedFile, content: string): ParsedFile => {
  if (parsed.kind === 'scenario' || parsed.problem.path === undefined) return parsed;
  const { line, column } = positionOfPath(content, parsed.problem.path);
  return { kind: 'problem', problem: { ...parsed.problem, line, column } };
};

/**
 * Parses a scenario file: one JSON object with a scenario's keys, `version`, and optionally
 * `$schema` for editors. Never throws.
 */
export const parseScenarioFile = (text: string): ParsedFile => {
  if (text.length > MAXIMUM_FILE_CHARACTERS) {
    return problem({
      code: 'too-large',
      sentence: `A scenario file is limited to ${formatInteger(MAXIMUM_FILE_CHARACTERS)} characters, but this one has ${formatInteger(text.length)}.`,
    });
  }
  // Some editors put a byte order mark first, which is not JSON.
  const content = text.replace(/^\uFEFF/, '');
  if (content.trim() === '') {
    return problem({ code: 'not-json', sentence: 'The file is empty.' });
  }
  const error = findJsonError(content);
  if (error !== null) {
    const { line, column, expected } = error;
    return problem({
      code: 'not-json',
      sentence: `Line ${line}, column ${column}: expected ${expected}.`,
      line,
      column,
    });
  }
  return placed(parseJson(JSON.parse(content)), content);
};

const parseJson = (json: unknown): ParsedFile => {
  const unplain = findUnsafeValue(json);
  if (unplain !== null) {
    return problem({ code: 'invalid', sentence: unplain.sentence, path: unplain.path });
  }
  if (typeof json !== 'object' || json === null || Array.isArray(json)) {
    return problem({
      code: 'invalid',
      sentence: `The scenario must be an object, not ${shownValue(json)}.`,
      path: [],
    });
  }
  // An object from JSON.parse has only string keys.
  const { $schema, version, ...rest } = json as Readonly<Record<string, unknown>>;
  if ($schema !== undefined && typeof $schema !== 'string') {
    return problem({
      code: 'invalid',
      sentence: `$schema must be the address of a JSON Schema, not ${shownValue($schema)}.`,
      path: ['$schema'],
    });
  }
  if (typeof version !== 'number' || !Number.isInteger(version) || version < 1) {
    const what = version === undefined ? 'The scenario lacks "version", which' : 'Version';
    const not = version === undefined ? '' : `, not ${shownValue(version)}`;
    return problem({
      code: 'invalid',
      sentence: `${what} must be the format version, currently ${CURRENT_VERSION}${not}.`,
      path: ['version'],
    });
  }
  if (version > CURRENT_VERSION) {
    return problem({
      code: 'newer-version',
      sentence: `The file uses format version ${formatInteger(version)}, but this Quorate supports only up to version ${CURRENT_VERSION}.`,
    });
  }
  const parsed = parseScenario(upgrade(rest, version));
  return parsed.kind === 'scenario'
    ? parsed
    : problem({
        code: 'invalid',
        sentence: parsed.report.sentence,
        path: parsed.report.path,
      });
};

const WIDTH = 100;

/** Formats JSON on one line with readable spacing. */
const inline = (value: unknown): string => {
  if (Array.isArray(value)) return `[${value.map(inline).join(', ')}]`;
  if (typeof value !== 'object' || value === null) return JSON.stringify(value);
  const members = Object.entries(value).map(
    ([key, member]) => `${JSON.stringify(key)}: ${inline(member)}`,
  );
  return members.length === 0 ? '{}' : `{ ${members.join(', ')} }`;
};

/** Formats JSON, breaking any value that does not fit on one line. */
const broken = (value: unknown, indent: string, room: number): string => {
  const line = inline(value);
  if (typeof value !== 'object' || value === null || line.length <= room) return line;
  const inner = `${indent}  `;
  const parts = Array.isArray(value)
    ? value.map((element) => broken(element, inner, WIDTH - inner.length - 1))
    : Object.entries(value).map(([key, member]) => {
        const label = `${JSON.stringify(key)}: `;
        return label + broken(member, inner, WIDTH - inner.length - label.length - 1);
      });
  const [open, close] = Array.isArray(value) ? '[]' : '{}';
  return `${open}\n${parts.map((part) => inner + part).join(',\n')}\n${indent}${close}`;
};

/** Formats a scenario as a JSON file, deterministically. */
export const formatScenario = (scenario: Scenario): string => {
  const ordered = scenarioKeys
    .filter((key) => key !== 'story' && scenario[key] !== undefined)
    .map((key) => [key, scenario[key]] as const);
  return `${broken({ version: CURRENT_VERSION, ...Object.fromEntries(ordered) }, '', 0)}\n`;
};

/** Formats a scenario as a JSON file that reopens as the same run. It states the revision of the engine, and of a protocol that has several. */
export const formatWithRevision = (scenario: Scenario): string => {
  const revision = revisionOf(scenario.protocol);
  return formatScenario(withEngineRevision(revision > 1 ? { revision, ...scenario } : scenario));
};
