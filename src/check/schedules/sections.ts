import { blankBullet, type HistoryTextLine } from '../notation/lines.ts';
import { BadInput } from '../recorded/located.ts';
import { hasStep, NAME, ROW_LABEL } from './layouts.ts';

/** The lines of one of a text's schedules. */
export interface Section {
  readonly label: string;
  readonly lines: readonly HistoryTextLine[];
}

const TITLE =
  /^[\s#]*(?:(?:schedule|history|example|exercise|question|problem|case|part)\b|[SH]_?(?:\d+|[a-z])?'?\s*(?::(?!= *\S)|$)|\(?(?:[a-z]|[ivx]+)\)(?:\s|$))/i;
const PLACE =
  'site|node|server|replica|shard|partition|database|db|machine|host|branch|data ?cent(?:er|re)|dc';
const SITE = new RegExp(String.raw`^at |\blocal\b|\b(?:${PLACE})(?:[a-z]?\b|[_\d])`, 'i');
const SITE_TITLE = new RegExp(String.raw`^[\s#]*(?:at )?(?:${PLACE}) ?\w{1,12}[\s:]*$`, 'i');

/** Returns whether a schedule's label names a place, as `Site 1` does. */
export const isSite = (label: string): boolean => SITE.test(label);

const MARKER = /^\s*(\(?(?:[a-z]|[ivx]{2,4}|\d{1,3})[.)])\s/i;
const MOMENT = /^\s*(?:step|time|t ?=|then|next|later|\d)/i;
const HEADING =
  /(?:\bT|Transaction |Txn ?|Session )_?\d+:?[\s|&,;"]+(?:T|Transaction |Txn ?|Session )_?\d/;

const stepsIn = ({ text }: HistoryTextLine): readonly string[] =>
  text.match(/\b[rw]\p{L}{0,4}_?\d+ ?[([]\w+|\bT_?\d+ ?: ?[rw]\w* ?\(\w+/giu) ?? [];
const isInterleaved = (line: HistoryTextLine): boolean =>
  new Set(stepsIn(line).map((step) => /\d+/.exec(step)?.[0])).size > 1;

/** Returns the label of a line that starts a list of steps, as in `S1: r1(x)` or `(a) r1(x) w2(x)`. */
const labelOf = (line: HistoryTextLine, areItemsSchedules: boolean): string | undefined => {
  const text = blankBullet(line.text);
  const name = NAME.exec(text)?.[0];
  const isName =
    name !== undefined &&
    !MOMENT.test(name) &&
    !/[|&,;]|\S\t|\bT_?\d+\W*$/.test(name) &&
    stepsIn(line).length > 0 &&
    !/^[^([]*\w ?[-+*] ?\w/.test(text.slice(name.length));
  if (isName) return name.replace(/[:=]+$/, '').trim();
  return areItemsSchedules && hasStep(line) ? MARKER.exec(line.text)?.[1] : undefined;
};

/** Refuses two lines that could be two schedules as well as two parts of one. */
const checkJoined = ({ lines }: Section): void => {
  const [first, second] = lines.filter(
    (line) => isInterleaved(line) && !/[|&\t]/.test(line.text.trim()),
  );
  if (first === undefined || second === undefined) return;
  const [a, b] = [stepsIn(first), stepsIn(second)];
  const isMarked = ({ text }: HistoryTextLine): boolean => blankBullet(text) !== text;
  const isApart =
    second.number > (lines[lines.indexOf(second) - 1]?.number ?? 0) + 1 ||
    (isMarked(first) && isMarked(second));
  const isRearranged = `${a.toSorted()}` === `${b.toSorted()}` && `${a}` !== `${b}`;
  if (isRearranged || (isApart && (MARKER.test(second.text) || a.some((step) => b.includes(step)))))
    throw new BadInput(
      second.number,
      'a second schedule may start here; label each, as in "S1:" and "S2:", or join the lines',
    );
};

/**
 * Splits a text at its labels and at further tables' headings.
 * @throws BadInput if it is unclear whether a second schedule starts
 */
export const splitSections = (lines: readonly HistoryTextLine[]): readonly Section[] => {
  const items = lines.filter((line) => MARKER.test(line.text) && hasStep(line));
  const steps = items.flatMap((line) => [...new Set(stepsIn(line))]);
  const areItemsSchedules =
    items.length > 1 &&
    items.every(isInterleaved) &&
    (!/^\W*\d/.test(`${items[0]?.text}`) || new Set(steps).size < steps.length);
  const lastStep = lines.findLastIndex(hasStep);
  let current = {
    label: '',
    lines: [] as HistoryTextLine[],
    hasSteps: false,
    hasHeading: false,
    arePrograms: true,
  };
  const sections = [current];
  for (const [index, line] of lines.entries()) {
    const isStep = hasStep(line);
    const own = labelOf(line, areItemsSchedules);
    const title =
      !isStep && index < lastStep && (TITLE.test(line.text) || SITE_TITLE.test(line.text))
        ? line.text.slice(0, 60).replace(/^[\s#]+|[\s:,;]+$/g, '')
        : undefined;
    const isHeading =
      !isStep && HEADING.test(line.text) && !/[.?]\s*$|transactions/i.test(line.text);
    const isNewTable =
      isHeading &&
      current.hasHeading &&
      index < lastStep &&
      line.number > (lines[index - 1]?.number ?? 0) + 1;
    const followsPrograms =
      current.arePrograms && !isSite(current.label) && (own !== undefined || current.label === '');
    if (current.hasSteps && (isNewTable || ((own ?? title) !== undefined && !followsPrograms))) {
      current = { label: '', lines: [], hasSteps: false, hasHeading: false, arePrograms: true };
      sections.push(current);
    }
    current.label = own ?? title ?? current.label;
    current.hasSteps ||= isStep;
    current.hasHeading ||= isHeading;
    current.arePrograms &&=
      !isStep || (ROW_LABEL.test(blankBullet(line.text)) && !isInterleaved(line));
    if (title !== undefined && SITE_TITLE.test(line.text)) continue;
    current.lines.push(own === undefined ? line : { ...line, text: line.text.replace(MARKER, '') });
  }
  sections.forEach(checkJoined);
  // If the first has no label, the labels may be captions below their tables.
  return sections.map(({ label, lines }) => ({
    lines,
    label: (sections[0]?.label && label) || `From line ${lines.find(hasStep)?.number}`,
  }));
};
