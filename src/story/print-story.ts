import type { ScriptEntry } from '../sim/scenario/intervention.ts';
import type { Caption, Expectation, Scenario } from '../sim/scenario/scenario.ts';
import { wrapWords } from '../text/text-width.ts';
import { printActions } from './action-words.ts';
import { printChanges } from './change-text.ts';
import { impliedClients } from './client-settings.ts';
import { printExpectations } from './expectation-text.ts';
import { printHeading } from './heading.ts';
import { classifyLine } from './line-kind.ts';
import { printChallenge } from './print-challenge.ts';
import { printSettings } from './print-settings.ts';
import { printAwaited, printExpectedValue, printPointers, printPrediction } from './stop-words.ts';
import type { Story } from './story.ts';
import { printTime } from './time-text.ts';
import { printWord } from './tokens.ts';
import type { Vocabulary } from './vocabulary.ts';

const WIDTH = 100;
const CAPTION_COLUMN = 32;

/** Wraps a comma-separated list to a line width. */
const wrapItems = (items: readonly string[], width: number): readonly string[] =>
  wrapWords(items, ({ length }) => length <= width, ', ');

const labelled = (label: string, items: readonly string[]): readonly string[] =>
  wrapItems(items, WIDTH - label.length - 1).map((line) => `${label} ${line}`);

const printSummary = (summary: string, vocabulary: Vocabulary): readonly string[] => {
  if (summary === '') return [];
  const isBare =
    summary === summary.trim() &&
    classifyLine(summary, vocabulary, true).kind === 'description' &&
    !/[\p{Cc}\p{Cs}]/u.test(summary) &&
    /^(?:\p{Lu}|[nc]\d+\b)/u.test(summary);
  return [isBare ? summary : JSON.stringify(summary)];
};

interface StoryRow {
  readonly time: string;
  readonly actions: string;
  readonly caption: Caption | null;
}

const timeOf = ({ atMicros, afterStep }: Omit<ScriptEntry, 'intervention'>): string =>
  `${printTime(atMicros)}${afterStep === undefined ? '' : ` after step ${afterStep}`}`;

const isSameMoment = (one: ScriptEntry, other: ScriptEntry | undefined): boolean =>
  one.atMicros === other?.atMicros && one.afterStep === other.afterStep;

/** Merges actions and captions by time, preserving the order within each list. */
const rowsOf = (
  { script, captions = [] }: Scenario,
  vocabulary: Vocabulary,
): readonly StoryRow[] => {
  const rows: StoryRow[] = [];
  let nextCaption = 0;
  const addCaptions = (isDue: (atMicros: number) => boolean) => {
    for (
      let caption = captions[nextCaption];
      caption !== undefined && isDue(caption.atMicros);
      caption = captions[nextCaption]
    ) {
      rows.push({ time: printTime(caption.atMicros), actions: '', caption });
      nextCaption++;
    }
  };
  let from = 0;
  while (from < script.length) {
    const entry = script[from];
    if (entry === undefined) break;
    let to = from + 1;
    while (isSameMoment(entry, script[to])) to++;
    addCaptions((atMicros) => atMicros < entry.atMicros);
    const actions = script.slice(from, to).map(({ intervention }) => intervention);
    const lines = wrapItems(printActions(actions, vocabulary), WIDTH - 20);
    const caption = captions[nextCaption];
    const isLastOfTime = script[to]?.atMicros !== entry.atMicros;
    const isCaptioned = isLastOfTime && caption?.atMicros === entry.atMicros;
    lines.forEach((line, place) => {
      const isLast = place === lines.length - 1;
      rows.push({
        time: timeOf(entry),
        actions: line,
        caption: isLast && isCaptioned ? caption : null,
      });
    });
    if (isCaptioned) nextCaption++;
    from = to;
  }
  addCaptions(() => true);
  return rows;
};

/** Formats a caption's highlights, awaited action and question. */
const printStop = ({ ask, points, awaits }: Caption): readonly string[] => [
  ...(points === undefined ? [] : labelled('highlight', printPointers(points))),
  ...(awaits === undefined ? [] : [`awaits ${printAwaited(awaits)}`]),
  ...(ask === undefined ? [] : printPrediction(ask)),
];

const printRows = (scenario: Scenario, vocabulary: Vocabulary): readonly string[] => {
  const rows = rowsOf(scenario, vocabulary);
  const width = rows.reduce((widest, { time }) => Math.max(widest, time.length), 6);
  return rows.flatMap(({ time, actions, caption }) => {
    const start = `${time.padEnd(width)}  ${actions}`;
    if (caption === null) return [start];
    const line = `${start.padEnd(width + CAPTION_COLUMN)}  ${JSON.stringify(caption.text)}`;
    return [line, ...printStop(caption).map((each) => `${' '.repeat(width + 2)}${each}`)];
  });
};

/** Omits the expectation that the `without` line implies. */
const explicitExpectations = (
  expectations: readonly Expectation[],
  rule: Story['rule'],
): readonly Expectation[] => {
  const last = expectations.at(-1);
  const isImplied =
    rule !== null &&
    last?.verdict === rule.breaks &&
    last.holds === !rule.isOff &&
    expectations.filter(({ verdict }) => verdict === rule.breaks).length === 1;
  return isImplied ? expectations.slice(0, -1) : expectations;
};

const printRules = (rulesOff: readonly string[], rule: Story['rule']): readonly string[] => {
  const items = rulesOff.map((id) =>
    rule?.isOff === true && rule.id === id
      ? `${printWord(id)} violates ${printWord(rule.breaks)}`
      : printWord(id),
  );
  return [
    ...labelled('without', items),
    ...(rule === null || rule.isOff
      ? []
      : [`without ${printWord(rule.id)} would violate ${printWord(rule.breaks)}`]),
  ];
};

/** Wraps a scenario in a story without ID or description. */
export const storyOfScenario = (scenario: Scenario): Story => ({
  id: null,
  summary: '',
  scenario,
  rule: null,
});

/** Formats any story as text that parses back to the same story with the same vocabulary. */
export const printStory = (story: Story, vocabulary: Vocabulary): string => {
  const { id, summary, opensAtMicros = null, scenario, rule } = story;
  const {
    protocol,
    title = null,
    rulesOff,
    changes,
    script: _script,
    untilMicros,
    captions,
    afterwards,
    expectations,
    expectedValues = [],
    challenge,
    ...settings
  } = scenario;
  const isEmpty = (list: readonly unknown[] | undefined): boolean => list?.length === 0;
  const clientCount = scenario.clients.length;
  const items = [
    ...printSettings(settings, vocabulary),
    ...(impliedClients(scenario).length > clientCount ? [`clients ${clientCount}`] : []),
    ...(isEmpty(rulesOff) ? ['empty rulesOff'] : []),
    ...(isEmpty(captions) ? ['empty captions'] : []),
    ...(isEmpty(expectations) ? ['empty expectations'] : []),
  ];
  const broken = rule?.isOff === true ? rule.breaks : null;
  const expected = printExpectations(
    explicitExpectations(expectations ?? [], rule),
    vocabulary,
    broken,
  );
  return [
    printHeading({ id, title, opensAtMicros, endsAtMicros: untilMicros }),
    ...printSummary(summary, vocabulary),
    ...(protocol === vocabulary.protocol && challenge === undefined ? [] : [`on ${protocol}`]),
    ...labelled('with', items),
    ...printRules(rulesOff ?? [], rule),
    ...printChanges(changes),
    ...printRows(scenario, vocabulary),
    ...(afterwards === undefined ? [] : [`afterwards ${JSON.stringify(afterwards)}`]),
    ...labelled('expect', expected),
    ...labelled('expect', expectedValues.map(printExpectedValue)),
    ...(challenge === undefined
      ? []
      : Object.entries(printChallenge(challenge, vocabulary)).flatMap(([keyword, list]) =>
          labelled(keyword, list),
        )),
    '',
  ].join('\n');
};
