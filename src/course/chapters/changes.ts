import { loadProtocol } from '../../protocols/index.ts';
import { fileVocabulary, readRunnableFile } from '../../scenario/files/read-file.ts';
import { withRevision } from '../../scenario/revisions.ts';
import { sameData } from '../../scenario/schema/same-data.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import { omitFields, STORY_GROUPS } from '../../sim/scenario/fields.ts';
import type { ScriptEntry } from '../../sim/scenario/intervention.ts';
import {
  defaultClientSettings,
  defaultLinkSettings,
  type Scenario,
} from '../../sim/scenario/scenario.ts';
import { listedPlacement } from '../../sim/scenario/world-regions.ts';
import { parametersOf } from '../../sim/world/nodes.ts';
import { findName, unknownName } from '../../story/names.ts';
import { printStory, storyOfScenario } from '../../story/print-story.ts';
import { excerpt } from '../../text/characters.ts';
import { CourseError } from '../course.ts';
import type { Control, ControlResult } from './controls.ts';
import type { FigureRun } from './embeds.ts';

/** A control that has been checked against its figure. */
export interface LoadedControl {
  readonly kind: 'switch' | 'slider' | 'choice';
  readonly label: string;
  /** A switch has the positions `off` and `on`. */
  readonly positions: readonly { readonly label: string; readonly lines: readonly string[] }[];
  /** The position that gives the story itself. */
  readonly initial: number;
  /** The story's actions that this position stands for. Any other position removes them. */
  readonly replaces: readonly ScriptEntry[];
  /** The rule that it switches. */
  readonly rule: string | null;
}

/** Returns a scenario's settings. A control puts the script back, so the time at which rules go off stays. */
const settingsOf = (scenario: Scenario): Scenario => ({
  ...omitFields(scenario, ...STORY_GROUPS, 'title', 'origin'),
  script: [],
});

/** Returns whether a line places a node that the story has placed already. */
const movesNode = ({ regions }: Scenario, line: string): boolean =>
  /\bworld\b/i.test(line) &&
  (line.match(/\b[nc]\d+\b/g) ?? []).some((id) => id in listedPlacement(regions));

/** Applies story lines to a figure's settings. The result's script has only the lines' own actions. */
const readLines = async (
  { played, protocol }: FigureRun,
  lines: readonly string[],
): Promise<Scenario> => {
  const { regions: _regions, ...unplaced } = played;
  const base = lines.some((line) => movesNode(played, line)) ? unplaced : played;
  const head = printStory(
    storyOfScenario(withRevision(protocol, settingsOf(base))),
    fileVocabulary(protocol),
  );
  const read = await readRunnableFile(`${head}${lines.join('\n')}`, loadProtocol);
  if (read.kind === 'problem')
    throw new CourseError(read.problem.mistakes?.[0]?.sentence ?? read.problem.sentence);
  // Only the chapter's own lines can be mistaken, and another control may complete their setup.
  const notice = read.notices?.find(
    ({ isAboutSetup, line }) => !isAboutSetup && line >= head.split('\n').length,
  );
  if (notice !== undefined) throw new CourseError(notice.sentence);
  if (read.details?.summary || read.scenario.captions?.length)
    throw new CourseError(
      `Cannot read ${excerpt(lines.join('; '))}. Write settings after "with", or actions after a time, and no captions.`,
    );
  return read.scenario;
};

const withDefaults = (protocol: Protocol, scenario: Scenario): Scenario => ({
  ...settingsOf(scenario),
  parameters: parametersOf(protocol, scenario),
  rulesOff: scenario.rulesOff ?? [],
  network: { ...defaultLinkSettings, ...scenario.network },
  clientSettings: { ...defaultClientSettings, ...scenario.clientSettings },
});

const includes = (script: readonly ScriptEntry[], entry: ScriptEntry): boolean =>
  script.some((each) => sameData(each, entry));

const OFF = { label: 'off', lines: [] } as const;

const loadRule = ({ played, protocol }: FigureRun, name: string, label: string): LoadedControl => {
  const ids = protocol.rules.map(({ id }) => id);
  const id = findName(name, ids) ?? findName(`${protocol.id}/${name}`, ids);
  const rule = protocol.rules.find((each) => each.id === id);
  if (rule === undefined) throw new CourseError(unknownName('rule', name, ids));
  return {
    kind: 'switch',
    label: label || rule.title,
    positions: [OFF, { label: 'on', lines: [] }],
    initial: played.rulesOff?.includes(rule.id) ? 0 : 1,
    replaces: [],
    rule: rule.id,
  };
};

const loadControl = async (run: FigureRun, control: Control): Promise<LoadedControl> => {
  if (control.kind === 'rule') return loadRule(run, control.rule, control.label);
  const { played, protocol } = run;
  const { kind, label, options } = control;
  const own = withDefaults(protocol, await readLines(run, []));
  const results = await Promise.all(options.map(({ lines }) => readLines(run, lines)));
  const matches = results.map(
    (result) =>
      sameData(withDefaults(protocol, result), own) &&
      result.script.every((entry) => includes(played.script, entry)),
  );
  // Every story has the actions of "nothing", so the match with the most actions is the story's own.
  const sizes = results.map(({ script }, each) => (matches[each] ? script.length : -1));
  const index = sizes.indexOf(Math.max(0, ...sizes));
  const replaces = results[index]?.script ?? [];
  const loaded = { kind, label, replaces, rule: null };
  if (kind === 'switch') {
    if (index === 0 && replaces.length === 0)
      throw new CourseError(
        'The story already has this setting, so the switch would change nothing. Use a choice of values, or a rule.',
      );
    return { ...loaded, positions: [OFF, ...options], initial: index + 1 };
  }
  if (index >= 0) return { ...loaded, positions: options, initial: index };
  if (kind === 'slider' || results.every(({ script }) => script.length === 0))
    throw new CourseError('The story itself uses none of these values. Add its value to the list.');
  return { ...loaded, positions: [{ label: 'none', lines: [] }, ...options], initial: 0 };
};

/** Checks a figure's controls, and finds the positions that give its story. Throws a `CourseError`. */
export const loadControls = (
  run: FigureRun,
  controls: readonly Control[],
): Promise<LoadedControl[]> =>
  Promise.all(
    controls.map((control) =>
      loadControl(run, control).catch((error: unknown) => {
        if (!(error instanceof CourseError)) throw error;
        const name = control.kind === 'rule' ? control.rule : control.label;
        throw new CourseError(`In the control ${excerpt(name)}: ${error.message}`);
      }),
    ),
  );

/** Returns a figure's scenario with its controls in these positions, and without captions. Throws a `CourseError`. */
export const changeScenario = async (
  run: FigureRun,
  controls: readonly LoadedControl[],
  positions: readonly number[],
): Promise<Scenario> => {
  const moved = controls.flatMap((control, index) =>
    positions[index] === control.initial
      ? []
      : [{ ...control, lines: control.positions[positions[index] ?? 0]?.lines ?? [] }],
  );
  const changed = await readLines(
    run,
    moved.flatMap(({ lines }) => lines),
  );
  const removed = moved.flatMap(({ replaces }) => replaces);
  const kept = run.played.script.filter((entry) => !includes(removed, entry));
  const switched = moved.flatMap(({ rule }) => rule ?? []);
  const wereOff = changed.rulesOff ?? [];
  return {
    ...changed,
    rulesOff: [...wereOff, ...switched].filter(
      (rule) => wereOff.includes(rule) !== switched.includes(rule),
    ),
    // A fault that a control adds precedes the story's requests of the same instant.
    script: [...changed.script, ...kept].sort((one, other) => one.atMicros - other.atMicros),
  };
};

const indexOfPosition = ({ positions }: LoadedControl, name: string): number =>
  positions.findIndex(({ label }) => label.toLowerCase() === name.toLowerCase());

const findPosition = (control: LoadedControl, name: string | undefined): number => {
  if (name === undefined) return control.initial;
  const position = indexOfPosition(control, name);
  if (position >= 0) return position;
  throw new CourseError(
    unknownName(
      'position',
      name,
      control.positions.map(({ label }) => label),
    ),
  );
};

/** Returns the positions that a `when` line names. Controls below that line stay as they are. Throws a `CourseError`. */
export const findPositions = (
  controls: readonly LoadedControl[],
  names: readonly string[],
): readonly number[] => controls.map((control, index) => findPosition(control, names[index]));

/** Like `findPositions`, but a name may also be `any`, or several joined by `or`. */
export const findAlternatives = (
  controls: readonly LoadedControl[],
  names: readonly string[],
): readonly (readonly number[])[] =>
  controls.map((control, index) => {
    const name = names[index];
    if (name === undefined || indexOfPosition(control, name) >= 0)
      return [findPosition(control, name)];
    if (name.toLowerCase() === 'any') return [...control.positions.keys()];
    return name.split(/\s+or\s+/i).map((each) => findPosition(control, each));
  });

/** Returns the first sentence that the author wrote for these positions. */
export const findResult = (
  controls: readonly LoadedControl[],
  results: readonly ControlResult[],
  positions: readonly number[],
): ControlResult | undefined =>
  results.find((result) =>
    findAlternatives(controls, result.positions).every((each, index) =>
      each.includes(positions[index] ?? -1),
    ),
  );

/** Names the controls that have been moved, with their positions: `Partition: off`. */
export const describeChange = (
  controls: readonly LoadedControl[],
  moved: readonly number[],
): string =>
  controls
    .flatMap(({ initial, label, positions }, index) =>
      moved[index] === initial ? [] : `${label}: ${positions[moved[index] ?? initial]?.label}`,
    )
    .join('; ');
