import type { Micros } from '../../sim/data/time.ts';
import { closestName, unknownName } from '../../story/names.ts';
import { parseTime } from '../../story/parse-time.ts';
import { excerpt } from '../../text/characters.ts';
import { CourseError } from '../course.ts';

/** One position of a control, and the lines of story text that it stands for. */
interface ControlOption {
  readonly label: string;
  readonly lines: readonly string[];
}

/** A control under a figure, as its author wrote it. */
export type Control = { readonly label: string } & (
  | { readonly kind: 'rule'; readonly rule: string }
  | { readonly kind: 'switch' | 'slider' | 'choice'; readonly options: readonly ControlOption[] }
);

/** A value that the text claims for one position of every control. */
export interface ControlFact {
  readonly positions: readonly string[];
  readonly query: string;
  readonly value: string;
}

/** The author's sentence about the outcome in some positions. */
export interface ControlResult {
  /** For each control a position, several joined by `or`, or `any`. */
  readonly positions: readonly string[];
  /** The moment that it describes; null for the end of the run. */
  readonly atMicros: Micros | null;
  readonly text: string;
}

/** The controls of a figure. */
export interface FigureControls {
  readonly controls: readonly Control[];
  readonly facts: readonly ControlFact[];
  readonly results: readonly ControlResult[];
  /** The picture in which a change is shown, if the author chose one. */
  readonly view: { readonly isStage: boolean; readonly tab: string } | null;
  /** The positions in which the figure opens, beside its story; empty for the story alone. */
  readonly opening: readonly string[];
  /** The end of a changed run, if the author gave one. */
  readonly untilMicros: Micros | null;
}

export const NO_CONTROLS: FigureControls = {
  controls: [],
  facts: [],
  results: [],
  view: null,
  opening: [],
  untilMicros: null,
};

const MOST_CONTROLS = 3;
const MOST_OPTIONS = 12;
const KINDS = ['rule', 'switch', 'slider', 'choice', 'until'] as const;
const CONTROL = /^\s*(?:\/\/\s*)?control\s*:\s*(\S*)\s*(.*)$/i;
const WHEN = /^\s*(?:\/\/\s*)?when ([^:]+):\s*(.+?) is (.+)$/i;
const RESULT =
  /^\s*(?:\/\/\s*)?when ([^:]+):\s*(?:(?:at )?(\d[^"“„«]{0,15}))?["“„«](.+)["”“»]\s*$/i;
const SHOW = /^\s*(?:\/\/\s*)?control\s*:\s*show (?:(stage)|diagram(?: "([^"]+)")?)\s*$/i;
const OPENING = /^\s*(?:\/\/\s*)?control\s*:\s*open beside (.+)$/i;
const EXAMPLES = {
  rule: 'control: rule up-to-date-check',
  switch: 'control: switch "Crash n2": 150 ms crash n2',
  slider: 'control: slider "Servers" 3 to 7: with nodes {}',
  choice: 'control: choice "Crash" n1, n2: 150 ms crash {}',
  until: 'control: until 800 ms',
} as const;

const straightenQuotes = (text: string): string => text.replace(/[“”„«»]/g, '"');

/** A caption may start with "Control:" too, so a control also needs a kind, even a misspelt one, or a label. */
const isControlLine = (row: string): boolean => {
  const [, kind, rest = ''] = CONTROL.exec(straightenQuotes(row)) ?? [];
  return (
    kind !== undefined &&
    (closestName(kind, KINDS) !== undefined || /^"[^"]*".*:/.test(kind + rest) || rest[0] === '"')
  );
};

const splitList = (text: string, separator: string): string[] =>
  text
    .split(separator)
    .map((item) => item.trim())
    .filter(Boolean);

/** Reads `1 to 5`, or a list whose items are `n1` or `the leader = n1`. */
const parseValues = (text: string): (readonly [label: string, value: string])[] => {
  const [, from, to] = /^(\d+)(?: to |\s*-\s*)(\d+)$/.exec(text.trim()) ?? [];
  const length = Math.min(Number(to) - Number(from) + 1, MOST_OPTIONS + 1);
  const items =
    from === undefined
      ? splitList(text, ',')
      : Array.from({ length }, (_, index) => String(Number(from) + index));
  return items.map((item) => {
    const [label = '', value = label] = splitList(item, ' = ');
    return [label, value];
  });
};

const parseControl = (kind: Control['kind'], text: string): Control => {
  const mistake = (problem: string) =>
    new CourseError(`${problem} Write it like this: ${EXAMPLES[kind]}`);
  if (kind === 'rule') {
    const [, rule, label = ''] = /^([^\s"]+)(?:\s+"([^"]+)")?$/.exec(text) ?? [];
    if (rule === undefined) throw mistake('This control needs the ID of one rule.');
    return { kind, rule, label };
  }
  const [, label, list = '', template = ''] = /^"([^"]+)"(.*?):\s+(\S.*)$/.exec(text) ?? [];
  if (label === undefined)
    throw mistake(`A ${kind} needs a label in quotes, and story lines after a colon.`);
  const values = parseValues(list);
  if (kind === 'switch') {
    if (values.length > 0 || template.includes('{}')) throw mistake('A switch has no values.');
    return { kind, label, options: [{ label: 'on', lines: splitList(template, ';') }] };
  }
  if (values.length < 2 || values.length > MOST_OPTIONS)
    throw mistake(`A ${kind} needs 2 to ${MOST_OPTIONS} values, with commas between them.`);
  if (new Set(values.map(([name]) => name)).size < values.length)
    throw new CourseError(`The ${kind} ${excerpt(label)} lists a value twice.`);
  if (!template.includes('{}')) throw mistake('Put {} where the chosen value belongs.');
  const options = values.map(([name, value]) => ({
    label: name,
    lines: value === 'nothing' ? [] : splitList(template.split('{}').join(value), ';'),
  }));
  return { kind, label, options };
};

const addControl = (found: FigureControls, row: string): FigureControls => {
  const [, word = '', text = ''] = CONTROL.exec(straightenQuotes(row).trimEnd()) ?? [];
  const kind = KINDS.find((each) => each === word.toLowerCase());
  if (kind === undefined) throw new CourseError(unknownName('control', word, KINDS));
  if (kind === 'until') {
    const untilMicros = parseTime(text);
    if (untilMicros === null || untilMicros <= 0)
      throw new CourseError(`Cannot read this time. Write it like this: ${EXAMPLES.until}`);
    return { ...found, untilMicros };
  }
  if (found.controls.length === MOST_CONTROLS)
    throw new CourseError(`A figure can have ${MOST_CONTROLS} controls. Add another figure.`);
  return { ...found, controls: [...found.controls, parseControl(kind, text)] };
};

const parsePositions = (
  found: FigureControls,
  list: string,
  keyword = 'when',
): readonly string[] => {
  const positions = splitList(list, ',');
  if (positions.length !== found.controls.length)
    throw new CourseError(
      `After "${keyword}", give one position for each control above it (${found.controls.length}), with commas between them.`,
    );
  return positions;
};

const addFact = (found: FigureControls, row: string): FigureControls => {
  const [, list = '', query = '', value = ''] = WHEN.exec(row.trimEnd()) ?? [];
  return {
    ...found,
    facts: [...found.facts, { positions: parsePositions(found, list), query, value }],
  };
};

const addResult = (found: FigureControls, row: string): FigureControls => {
  const [, list = '', time, text = ''] = RESULT.exec(row) ?? [];
  const atMicros = time === undefined ? null : parseTime(time.trim());
  if (time !== undefined && atMicros === null)
    throw new CourseError(
      'Cannot read this time. Write it like this: when off: 240 ms "The read fails."',
    );
  return {
    ...found,
    results: [...found.results, { positions: parsePositions(found, list), atMicros, text }],
  };
};

const addView = (found: FigureControls, row: string): FigureControls => {
  const [, stage, tab = ''] = SHOW.exec(straightenQuotes(row)) ?? [];
  return { ...found, view: { isStage: stage !== undefined, tab } };
};

const addOpening = (found: FigureControls, row: string): FigureControls => ({
  ...found,
  opening: parsePositions(found, OPENING.exec(row)?.[1] ?? '', 'open beside'),
});

/** Returns the function that reads a row, or null if the row is not about the controls. */
const readerOf = ({ controls }: FigureControls, row: string): typeof addControl | null => {
  if (controls.length > 0 && RESULT.test(row)) return addResult;
  if (controls.length > 0 && WHEN.test(row)) return addFact;
  if (controls.length > 0 && OPENING.test(row)) return addOpening;
  if (SHOW.test(straightenQuotes(row))) return addView;
  return isControlLine(row) ? addControl : null;
};

/**
 * Reads the controls among a figure's lines, and says which lines they are. Throws a `CourseError`.
 * @param firstLine the number of the first row in the chapter
 */
export const parseControls = (
  rows: readonly string[],
  firstLine: number,
): { readonly whatIf: FigureControls; readonly isControl: readonly boolean[] } => {
  let whatIf = NO_CONTROLS;
  const isControl = rows.map((row, index) => {
    const read = readerOf(whatIf, row);
    if (read === null) return false;
    try {
      whatIf = read(whatIf, row);
    } catch (error) {
      if (!(error instanceof CourseError)) throw error;
      throw new CourseError(`Line ${firstLine + index}: ${error.message}`);
    }
    return true;
  });
  return { whatIf, isControl };
};
