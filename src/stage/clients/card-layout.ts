import { type ClientCard, formatClientCardData } from '../../narration/results.ts';
import { SMALL_FONT_SIZE, textWidth, wrapText } from '../labels/text-fit.ts';
import type { ClientCardVariant, ClientPlacement } from '../layout/client-placement.ts';
import type { Point } from '../layout/geometry.ts';
import { cardFrameAttributesOf, hasRoomForCardButtons } from './card-frame.ts';

/** A piece of text on a card, placed from the card's upper left corner. */
export interface CardText extends Point {
  readonly part: 'subject' | 'value' | 'divider' | 'earlier' | 'status' | 'region';
  readonly text: string;
  readonly size: number;
  readonly width: number;
  readonly isCondensed: boolean;
  /** For a value, its index in the card's `values`. */
  readonly index?: number;
}

/** The texts of a client's card, and the position of the icon for the request's state if there is room for one. */
export interface CardLayout {
  readonly texts: readonly CardText[];
  readonly icon: Point | null;
  readonly statusLine: CardStatusLine;
}

/** The line for a card's status, and the alternative wordings of that status, longest first. */
export interface CardStatusLine extends Line {
  readonly choices: readonly string[];
}

/** The start of a baseline, and the width that it may use. */
interface Line extends Point {
  readonly room: number;
}

/** The width of each button in a full card's upper right corner. */
export const CARD_BUTTON_WIDTH = 26;
/** The radius of the button on a small card's corner. */
export const CARD_MENU_BUTTON_RADIUS = 10;

/** For each form of card: its padding, its largest font size, and the baselines of its value and status. */
const FORMS = {
  full: { padding: 10, type: 22, valueY: 47, statusY: 71 },
  compact: { padding: 7, type: 18, valueY: 35, statusY: 53 },
  strip: { padding: 7, type: 16, valueY: 17, statusY: 36 },
} as const;

/** The baselines of a full card that needs two lines for its data. */
const TWO_LINES = [37, 54] as const;
const TWO_LINE_TYPE = 17;
/**
 * Text on a card may be this many times wider than its room, and is then condensed. Cards condense further than labels
 * do before cutting text, because the end of a value is often what differs.
 */
const MAX_CONDENSING = 1.35;
const GAP = 5;
export const ICON_WIDTH = 17;
const DIVIDER_WIDTH = 12;
/** The width of plain type as a fraction of the bold type that `textWidth` measures. */
const PLAIN_SHARE = 0.9;

const shareOf = (part: CardText['part']): number => (part === 'value' ? 1 : PLAIN_SHARE);

/** Returns the width of text in a card's plain type. */
export const plainTextWidth = (text: string): number => textWidth(text) * PLAIN_SHARE;

const indent = ({ x, y, room }: Line, by: number): Line => ({ x: x + by, y, room: room - by });

/** Puts text on a line. Text that is too long is condensed, and then shortened. */
const placeText = (
  part: CardText['part'],
  whole: string,
  { x, y, room }: Line,
  size = SMALL_FONT_SIZE,
): CardText => {
  const [text = ''] = wrapText(whole, (MAX_CONDENSING * room) / shareOf(part), 1).lines;
  const width = textWidth(text, size) * shareOf(part);
  return { part, text, x, y, size, width: Math.min(width, room), isCondensed: width > room };
};

const valuesWidth = (values: readonly string[]): number =>
  textWidth(values.join('')) + DIVIDER_WIDTH * (values.length - 1);

/**
 * Puts values side by side, in the largest type that fits. `first` is the index of `values[0]` among all the card's
 * values.
 */
const placeValues = (
  values: readonly string[],
  line: Line,
  maxSize: number,
  first = 0,
): readonly CardText[] => {
  const scale = (line.room - DIVIDER_WIDTH * (values.length - 1)) / textWidth(values.join(''));
  if (values.length > 1 && scale * MAX_CONDENSING < 1)
    return [placeText('value', values.join(' | '), line)];
  const size = Math.max(SMALL_FONT_SIZE, Math.min(maxSize, Math.floor(SMALL_FONT_SIZE * scale)));
  let { x } = line;
  return values.flatMap((value, index) => {
    const divider = placeText('divider', '|', { ...line, x: x - 0.7 * DIVIDER_WIDTH }, size);
    const text = {
      ...placeText('value', value, { ...line, x, room: textWidth(value) * scale }, size),
      index: first + index,
    };
    x += text.width + DIVIDER_WIDTH;
    return index === 0 ? [text] : [divider, text];
  });
};

/** Spreads long data over the two lines of a full card. */
const wrapValues = (values: readonly string[], line: Line): readonly CardText[] => {
  const half = Math.ceil(values.length / 2);
  const [value = ''] = values;
  const plain = wrapText(value, line.room, 2);
  const { lines } = plain.isCut ? wrapText(value, MAX_CONDENSING * line.room, 2) : plain;
  return TWO_LINES.flatMap((y, row) =>
    values.length > 1
      ? placeValues(
          values.slice(row * half, (row + 1) * half),
          { ...line, y },
          SMALL_FONT_SIZE,
          row * half,
        )
      : placeValues(lines.slice(row, row + 1), { ...line, y }, SMALL_FONT_SIZE),
  );
};

const placeData = (
  { earlier, subject, values: given }: ClientCard,
  form: ClientCardVariant,
  head: Line,
  body: Line,
): readonly CardText[] => {
  const values = given.length > 0 ? given : ['?'];
  const { type } = FORMS[form];
  const inline = (line: Line, size: number): readonly CardText[] => {
    if (subject === '') return placeValues(values, line, size);
    const room = Math.max(line.room / 3, line.room - GAP - valuesWidth(values));
    const key = placeText('subject', subject, { ...line, room });
    return [key, ...placeValues(values, indent(line, key.width + GAP), size)];
  };
  const needed = plainTextWidth(subject) + GAP + valuesWidth(values);
  const besideKey = head.room - GAP - Math.min(plainTextWidth(subject), head.room / 3);
  if (form === 'strip')
    return needed <= MAX_CONDENSING * head.room && valuesWidth(values) <= MAX_CONDENSING * besideKey
      ? inline(head, type)
      : placeValues(values, head, type);
  if (form === 'compact' && head.room === 0) return inline(body, type);
  const [upper, lower] = TWO_LINES;
  if (earlier && needed <= MAX_CONDENSING * body.room)
    return form === 'full'
      ? [
          placeText('earlier', formatClientCardData(earlier), { ...body, y: upper }),
          ...inline({ ...body, y: lower }, TWO_LINE_TYPE),
        ]
      : [placeText('earlier', formatClientCardData(earlier), head), ...inline(body, type)];
  // A short key moves up beside the client's name if that lets the value keep a large font.
  const growth = plainTextWidth(subject) <= head.room ? TWO_LINE_TYPE / SMALL_FONT_SIZE : 1;
  if (needed + (growth - 1) * valuesWidth(values) <= body.room) return inline(body, type);
  if (form === 'full' && plainTextWidth(subject) > MAX_CONDENSING * head.room)
    return [
      placeText('subject', subject, { ...body, y: upper }),
      ...placeValues(values, { ...body, y: lower }, TWO_LINE_TYPE),
    ];
  const wraps = form === 'full' && valuesWidth(values) > body.room;
  return [
    placeText('subject', subject, head),
    ...(wraps ? wrapValues(values, body) : placeValues(values, body, type)),
  ];
};

/** Returns the ways to word a card's status, longest first. */
const statusChoices = (
  { difference, state, status, values }: ClientCard,
  queued: number,
): readonly string[] => {
  if (queued > 0) return [`${status} ${queued} more`, `${queued} more`];
  if (values.length > 1) return [status, `${values.length} versions`];
  if (difference !== null)
    return [`${status}, ${difference}`, difference, `${status}, changed`, 'changed'];
  return state === 'unknown' ? [status, 'unknown'] : [status];
};

/** Returns the rest of the line on which a card has its client's name. */
const headOf = (name: string, place: ClientPlacement, showsRegion: boolean): Line => {
  const { width } = place;
  const start = cardFrameAttributesOf(place).name;
  const x = start.x + textWidth(name) + GAP;
  return {
    x,
    y: start.y,
    room:
      width -
      x -
      (hasRoomForCardButtons(place, showsRegion)
        ? 2 * CARD_BUTTON_WIDTH
        : CARD_MENU_BUTTON_RADIUS + 1),
  };
};

/**
 * Returns the width that a region's name takes on the line of the client's name. On a strip (the two-line card), the
 * data shares that line.
 */
const regionRoom = (region: string, { form }: ClientPlacement, { room }: Line): number =>
  form === 'strip'
    ? Math.max(room / 2, Math.ceil(plainTextWidth(region) / MAX_CONDENSING) + GAP / 2)
    : room;

/**
 * Returns whether a card has room for its region's whole name. On a narrow strip (the two-line card), long values take
 * priority over the region.
 */
export const hasRoomForRegionName = (
  name: string,
  region: string,
  place: ClientPlacement,
  values: readonly string[] = [],
): boolean => {
  const head = headOf(name, place, true);
  const needed = Math.min(
    head.room / 2,
    Math.max(DIVIDER_WIDTH, valuesWidth(values) / MAX_CONDENSING),
  );
  return place.form !== 'strip' || regionRoom(region, place, head) + needed <= head.room;
};

/** Puts a client's region beside its name. */
export const layoutRegionLabel = (
  name: string,
  region: string,
  place: ClientPlacement,
): CardText => {
  const head = headOf(name, place, true);
  return placeText('region', region, { ...head, room: regionRoom(region, place, head) - GAP / 2 });
};

/** Lays out a client's card, given the number of requests that wait behind the one shown. */
export const layoutCard = (
  name: string,
  card: ClientCard,
  queued: number,
  place: ClientPlacement,
  region = '',
): CardLayout => {
  const { width, form } = place;
  const { padding, statusY, valueY } = FORMS[form];
  const lineAt = (y: number): Line => ({ x: padding, y, room: width - 2 * padding });
  const rest = headOf(name, place, region !== '');
  const head = indent(rest, region ? regionRoom(region, place, rest) : 0);
  const data = placeData(card, form, head, lineAt(valueY)).filter(({ text }) => text !== '');
  const line = lineAt(statusY);
  // A strip has no line for the client's earlier request, so its status may mention that request instead: `after new`.
  const after =
    form === 'strip' && card.earlier && card.state === 'read' && !card.difference && queued === 0
      ? [`after ${formatClientCardData(card.earlier)}`]
      : [];
  const choices = [...after, ...statusChoices(card, queued)];
  const status = choices.find((each) => plainTextWidth(each) <= line.room) ?? choices.at(-1) ?? '';
  const hasIcon = plainTextWidth(status) + ICON_WIDTH <= line.room + padding / 2;
  return {
    texts: [...data, placeText('status', status, hasIcon ? indent(line, ICON_WIDTH) : line)],
    icon: hasIcon ? line : null,
    statusLine: { ...line, choices },
  };
};
