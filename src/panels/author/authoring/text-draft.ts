import { keepFormerSize } from '../../../scenario/files/former-size.ts';
import { withRevision } from '../../../scenario/revisions.ts';
import { type FormValues, loadDraft, saveDraft } from '../../../session/storage/drafts.ts';
import { pageSession } from '../../../session/store.ts';
import { saveOpenStory } from './story-drafts.ts';
import { textOfScenario } from './story-text.ts';

const printOpenScenario = (hasDetails: boolean): string => {
  const { run, storyDetails } = pageSession.store.getState();
  if (run === null) return '';
  const { protocol, scenario } = run;
  // The text without details is compared with the `printed` field of stored drafts, so it must stay exactly as earlier
  // releases printed it.
  return hasDetails
    ? textOfScenario(protocol, withRevision(protocol, scenario), storyDetails)
    : textOfScenario(protocol, scenario);
};

/** Returns the name under which the open story's text draft is stored. */
export const textDraftName = (): string => {
  const scenario = pageSession.store.getState().run?.scenario;
  return `text.${scenario?.protocol}.${scenario?.title ?? ''}`;
};

/**
 * The name of the single draft that earlier releases kept for all stories. It moves to the first story in which the
 * user edits it.
 */
const SHARED_DRAFT = 'text';

/**
 * The format version that is stored with each draft. A draft without one was written before the models of real systems
 * changed their cluster sizes, so `textOf` adds a line that keeps the old size.
 */
const version = '2';

const textOf = (draft: FormValues | null): string | undefined => {
  const text = draft?.['text'];
  return text === undefined || draft?.['version'] ? text : keepFormerSize(text);
};

/**
 * Returns the open scenario as story text. If the scenario has not changed since the author applied a text, returns
 * that text, with its comments and layout.
 */
export const currentStoryText = (): string => {
  const draft = loadDraft(`applied.${textDraftName()}`) ?? loadDraft('applied');
  const text = textOf(draft);
  return text !== undefined && draft?.['printed'] === printOpenScenario(false)
    ? text
    : printOpenScenario(true);
};

/** Returns the text that has been typed but not applied, if any. */
export const unappliedText = (name: string): string | undefined =>
  textOf(loadDraft(name) ?? loadDraft(SHARED_DRAFT));

/** Stores unapplied text, or deletes it if null. Returns false if the browser refuses. */
export const saveUnappliedText = (name: string, text: string | null): boolean => {
  const isSaved = saveDraft(name, text === null ? null : { text, version });
  // Also stores the story, because the draft can be reached again only by opening that story.
  saveOpenStory();
  if (isSaved) saveDraft(SHARED_DRAFT, null);
  return isSaved;
};

/** Records that a text has become the open scenario. */
export const saveAppliedText = (name: string, text: string): void => {
  saveDraft(`applied.${textDraftName()}`, { text, version, printed: printOpenScenario(false) });
  saveUnappliedText(name, null);
};
