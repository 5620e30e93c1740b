import { CONTROL, escapeControls } from '../check/escape-controls.ts';
import { formatInteger } from '../kit/presentation/words.ts';

/** The maximum length of untrusted text quoted in a message. */
const QUOTED_CHARACTERS = 40;

/** Whether a text contains line breaks, other control characters or bidirectional marks. */
export const hasControl = (text: string): boolean => CONTROL.test(text);

/** Quotes a text on one line, truncating it if it is long. */
export const quoted = (text: string): string => {
  const short =
    text.length > QUOTED_CHARACTERS ? `${[...text.slice(0, QUOTED_CHARACTERS)].join('')}…` : text;
  return escapeControls(JSON.stringify(short));
};

/** The longest message that the page shows in full; the rest goes under “more”. */
export const SHORT_CHARACTERS = 160;

/** Truncates a long text at a sentence or word boundary. A short text is unchanged. */
export const shortened = (text: string): string => {
  if (text.length <= SHORT_CHARACTERS) return text;
  const start = text.slice(0, SHORT_CHARACTERS - 2);
  const sentence = /^.*[.!?](?= )/s.exec(start)?.[0];
  return sentence ?? `${start.replace(/[\s,;:]*\S*$/, '')} …`;
};

/** Formats an error for a terminal: a short first line, then the details. */
export const refusalLines = (text: string): string => {
  // Errors in a file stay one to a line.
  if (/(?:^|: )Line \d+: /.test(text)) return `${text}\n`;
  const [head = '', ...below] = text.split('\n');
  const start = shortened(head).replace(/ …$/, '');
  const rest = head.slice(start.length).replace(/^[\s,;:]+/, '');
  return `${[start, ...(rest === '' ? [] : [rest]), ...below].join('\n')}\n`;
};

/** Describes a JSON value briefly. */
export const shownValue = (value: unknown): string => {
  if (typeof value === 'string') return quoted(value);
  if (Array.isArray(value)) return `a list of ${formatInteger(value.length)}`;
  if (typeof value === 'object' && value !== null) return 'an object';
  return String(value);
};

/** Converts the first letter to upper case. */
export const capitalised = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1);

/** Converts the first letter to lower case. */
export const uncapitalised = (text: string): string => text.charAt(0).toLowerCase() + text.slice(1);

/** Words the prompt for the user's turn. */
export const formatTurn = ({ prompt }: { readonly prompt: string }): string =>
  `Your turn: ${uncapitalised(prompt)}`;
