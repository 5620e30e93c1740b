import { linkNoteAtCurrentMoment, replayedQuestion } from '../../../session/routing/link-note.ts';
import type { SessionState } from '../../../session/state.ts';
import type { SpokenPageText } from './speech.ts';

const SENTENCE_TAGS: ReadonlySet<string> = new Set(['P', 'LI', 'H1', 'H2', 'H3']);

/** Returns a node's text, with a full stop where the layout alone separates two sentences. */
const textOf = (node: Node): string => {
  if (!(node instanceof Element)) return node instanceof Text ? node.data : '';
  if (node.matches('[aria-hidden="true"], [data-unspoken]')) return '';
  const text = [...node.childNodes].map(textOf).join('');
  if (node.tagName === 'KBD') return `Option ${text}: `;
  if (!SENTENCE_TAGS.has(node.tagName) || text.trim() === '') return text;
  return /[.!?…:][”)]?\s*$/.test(text) ? `${text} ` : `${text.trimEnd()}. `;
};

/**
 * Reads the elements marked `data-spoken`, without their descendants marked `data-unspoken`. With the value
 * `on-change`, an element is not spoken when it first appears, unless the user is already working in its figure.
 * With `once`, it is spoken only the first time.
 */
export const readSpokenPageText = (state: SessionState): SpokenPageText => {
  const { actionError, announcement, ended, mode, note } = state;
  const alerts = actionError === null ? [] : [...document.querySelectorAll('[role="alert"]')];
  const isAlerted = alerts.some(({ textContent }) => textContent === actionError?.text);
  // While a link's note or question replaces the caption, suppress the announcement too, because it would give away the
  // answer.
  const hasNote = linkNoteAtCurrentMoment(state) ?? replayedQuestion(state);
  return {
    announcement: isAlerted || hasNote ? '' : announcement,
    actionError: isAlerted ? null : actionError,
    ended,
    mode,
    note,
    parts: [...document.querySelectorAll('[data-spoken]')].map((element) => ({
      element,
      text: textOf(element).replace(/\s+/g, ' ').trim(),
      waitsForChange: element.getAttribute('data-spoken') === 'on-change',
      isHint: element.getAttribute('data-spoken') === 'once',
      isInUse: element.closest('figure')?.contains(document.activeElement) === true,
    })),
  };
};
